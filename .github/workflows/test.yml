# On main, this runs every suite. The pages workflow publishes the site only if all of them pass.
name: test
on:
  push:
    branches: [main]
  pull_request:
permissions:
  contents: read
env:
  CHROME_PATH: /usr/bin/google-chrome # the only browser of the image that is let into its sandbox
  SAMPLE: standard
jobs:
  model:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: 26
          cache: npm
      - run: npm ci
      - run: npm run test:model
  site:
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: 26
          cache: npm
      - run: npm ci && npm test -- code site
  slow:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3]
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: 26
          cache: npm
      - run: npm ci
      - run: sudo env "PATH=$PATH" node_modules/.bin/tsx scripts/ensure-programs.ts # apt needs root
      - run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0 # the package is tested without a network
      - run: npm test -- slow journeys deep package programs --shard ${{matrix.shard}}/${{strategy.job-total}}
  browsers:
    if: github.event_name == 'push'
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: 26
          cache: npm
      - run: npm ci
      - run: sudo env "PATH=$PATH" node_modules/.bin/tsx scripts/ensure-programs.ts browsers # apt needs root
      - run: npm test -- browsers
  cluster:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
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
      - run: npm run test:cluster
