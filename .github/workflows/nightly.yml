# Runs every suite with all repetitions and a new seed. Pushes and pull requests use a fixed seed instead.
name: nightly
on:
  schedule:
    - cron: "23 4 * * *"
  workflow_dispatch:
    inputs:
      seed:
        description: Seed of the property tests. The default is the run number.
permissions:
  contents: read
env:
  CHROME_PATH: /usr/bin/google-chrome
  SEED: ${{inputs.seed || github.run_number}}
jobs:
  all:
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@11d5960a326750d5838078e36cf38b85af677262 # v4.4.0
      - uses: actions/setup-node@49933ea5288caeca8642d1e84afbd3f7d6820020 # v4.4.0
        with:
          node-version: 24
          cache: npm
      - uses: actions/setup-go@40f1582b2485089dde7abd97c1529aa768e1baff # v5.6.0
        with:
          go-version: "1.26"
          cache: false
      - uses: actions/cache@0057852bfaa89a56745cba8c7296529d2fc39830 # v4.3.0
        with:
          path: |
            ~/.cache/go-build
            ~/.cache/headroom
          key: laboratory-${{hashFiles('lab/go-programs.ts', 'lab/in-memory-provider.go')}}
          restore-keys: laboratory-
      - run: npm ci
      - run: sudo env "PATH=$PATH" node_modules/.bin/tsx scripts/ensure-programs.ts # apt needs root
      - run: echo "To reproduce a failure, run SEED=$SEED npm run test:all" && npm run test:all
