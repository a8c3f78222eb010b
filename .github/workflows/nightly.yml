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
    timeout-minutes: 360
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: 26
          cache: npm
      - uses: actions/setup-go@b7ad1dad31e06c5925ef5d2fc7ad053ef454303e # v7.0.0
        with:
          go-version: "1.27"
          cache: false
      - uses: actions/cache@27d5ce7f107fe9357f9df03efb73ab90386fccae # v5.0.5
        with:
          path: |
            ~/.cache/go-build
            ~/.cache/headroom
          key: laboratory-${{hashFiles('lab/go-programs.ts', 'lab/in-memory-provider.go')}}
          restore-keys: laboratory-
      - run: npm ci
      - run: sudo env "PATH=$PATH" node_modules/.bin/tsx scripts/ensure-programs.ts # apt needs root
      - run: sudo env "PATH=$PATH" node_modules/.bin/tsx scripts/ensure-programs.ts browsers
      - run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0 # the package is tested without a network
      - run: echo "To reproduce a failure, run SEED=$SEED npm run test:all" && npm run test:all
