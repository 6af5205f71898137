# A pull request or a push to main gets the same tests as .ci/run. A release and the weekly run get every test.
# The Release workflow calls this one for each tag.
name: Test

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: '17 3 * * 1'
  workflow_dispatch:
  workflow_call:

permissions:
  contents: read

concurrency:
  group: test-${{ github.workflow }}-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  quick:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        # The oldest and the newest supported version.
        node: ['20.19', '26']
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: ${{ matrix.node }}
          cache: npm
      - run: npm ci
      - run: npx playwright install --with-deps --no-shell chromium
      - run: npm test

  slow:
    runs-on: ubuntu-24.04
    timeout-minutes: 300
    env:
      SAMPLE: ${{ (github.event_name == 'pull_request' || (github.event_name == 'push' && github.ref_type == 'branch')) && '--sample' || '' }}
    steps:
      # The selection follows the last day of commits.
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
      - uses: actions/setup-node@v7
        with:
          node-version: '20'
          cache: npm
      - run: npm ci
      - run: npx playwright install --with-deps --no-shell chromium
      # The runner's image already has Firefox and Go. From Ubuntu 26.04, the driver's package is webkitgtk-webdriver.
      - run: sudo apt-get update && sudo apt-get install -y --no-install-recommends redis-server
      - if: env.SAMPLE == ''
        run: sudo apt-get install -y --no-install-recommends webkit2gtk-driver xvfb
      - run: npm run test:slow -- ${{ env.SAMPLE }}
        env:
          PARLEY_REQUIRE_BROWSERS: 1
