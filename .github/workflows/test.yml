# The short tier for each push. The full tier weekly, on request, and before a release (release.yml).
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
      full:
        type: boolean
        default: false
permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-latest
    timeout-minutes: 180
    container:
      image: node:20-bookworm
      # The labs create namespaces and mounts, and their daemons need an init process and a real file system.
      options: --privileged --init
      volumes: ["labs:/tmp"]
    env:
      FULL: ${{ inputs.full || github.event_name == 'schedule' || github.event_name == 'workflow_dispatch' }}
    steps:
      - uses: actions/checkout@v4
      # The checkout belongs to the user of the runner.
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - if: env.FULL != 'true'
        run: .ci/run
      - if: env.FULL == 'true'
        run: .ci/run full
      - if: env.FULL == 'true'
        run: .ci/run full guest
