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
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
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
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - uses: actions/setup-node@8fccf151e3ba8038c300f83b40c8fd1e94f9c5ce # v7.2.0
        with:
          node-version-file: .nvmrc
      - run: npm audit --omit dev

  # Debian's LXD gets no new extensions, and its Incus is some releases behind.
  api-extensions:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-latest
    strategy:
      fail-fast: false
      matrix:
        source: [lxc/incus/main/internal, canonical/lxd/main/shared]
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - run: curl --fail --silent --show-error --retry 3 -o api.go "https://raw.githubusercontent.com/${{ matrix.source }}/version/api.go"
      - run: test/support/api-extensions/unreviewed.sh api.go
