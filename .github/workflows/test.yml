# The short tier for each push, and all tiers weekly and on request. release.yml names its own.
name: test
on:
  push:
    branches: ["**"]
  pull_request:
  schedule:
    - cron: "17 3 * * 1"
  workflow_dispatch:
  workflow_call:
    inputs:
      tiers:
        description: arguments of .ci/run for each job, as a JSON list
        type: string
        required: true
permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-latest
    timeout-minutes: 360
    container:
      image: node:26-bookworm
      # The labs create namespaces and mounts, and their daemons need an init process and a real file system.
      options: --privileged --init
      volumes: ["labs:/tmp"]
    strategy:
      fail-fast: false
      matrix:
        tier: ${{ fromJSON(inputs.tiers || (github.event_name == 'schedule' || github.event_name == 'workflow_dispatch') && '["full", "full reads", "full guest", "full vm", "explore"]' || '[""]') }}
    steps:
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0 # a test builds the package of an earlier release
      # The checkout belongs to the user of the runner.
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: .ci/run ${{ matrix.tier }}

  # New advisories appear without a change in rackwatch, so they fail no push.
  advisories:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version-file: .nvmrc
      - run: npm audit --omit dev
