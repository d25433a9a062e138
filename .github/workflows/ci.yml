# Runs the stages of .ci/run in parallel. actionlint checks this file, but it has not yet run on a hosted service.
name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  stage:
    name: ${{ matrix.stages }}
    runs-on: ubuntu-24.04
    timeout-minutes: 50
    container:
      # The stages install Debian packages, and many tests need root to create namespaces.
      image: debian:13
      options: --privileged --init
    strategy:
      fail-fast: false
      matrix:
        # A test stage builds the project first. The gate omits `spring` and most of `browser` to save time, but here they run in parallel.
        stages: [lint, verify, modules spring seeds, transcripts, browser, faults, end-to-end]
    steps:
      - name: Install git, without which the checkout has no history
        run: apt-get update -qq && apt-get install -y -qq --no-install-recommends git ca-certificates zstd
      - uses: actions/checkout@v5
        with:
          # The upgrade tests build earlier releases from the history.
          fetch-depth: 0
          persist-credentials: false
      - uses: ./.github/actions/prepare
      - uses: actions/cache@v5
        with:
          path: ~/.cache/praetor-*
          key: ${{ matrix.stages }}-${{ hashFiles('**/pom.xml', '**/package-lock.json', '.ci/*') }}
          restore-keys: ${{ matrix.stages }}-
      - name: Run the stages
        env:
          STAGES: ${{ matrix.stages }}
        run: echo "$STAGES" | xargs .ci/run
      - name: Keep the logs and screenshots of a failure
        if: failure()
        uses: actions/upload-artifact@v6
        with:
          name: ${{ matrix.stages }}
          include-hidden-files: true
          path: |
            .ci/logs
            tests/end-to-end/target/browser/failed
