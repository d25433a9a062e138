# Runs the stages of .ci/soak in parallel, each with a new seed. actionlint checks this file, but it has not yet run on a
# hosted service.
name: Soak

on:
  schedule:
    - cron: '17 2 * * 6'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  list:
    runs-on: ubuntu-24.04
    outputs:
      stages: ${{ steps.list.outputs.stages }}
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - name: List the stages, except those that need HashiCorp's binaries
        id: list
        shell: bash
        run: .ci/soak --list | jq -nrR '"stages=\([inputs | split(" ")[0]] - ["consul", "slow-links"])"' >>"$GITHUB_OUTPUT"

  stage:
    name: ${{ matrix.stage }}
    needs: list
    runs-on: ubuntu-24.04
    # A fault test prints a thread dump when it times out after two hours.
    timeout-minutes: 150
    container:
      image: debian:13
      options: --privileged --init
    strategy:
      fail-fast: false
      matrix:
        stage: ${{ fromJSON(needs.list.outputs.stages) }}
    steps:
      - name: Install git, without which the checkout has no history
        run: apt-get update -qq && apt-get install -y -qq --no-install-recommends git ca-certificates
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: ./.github/actions/prepare
      - name: Run the stage
        env:
          STAGE: ${{ matrix.stage }}
        run: .ci/soak "$STAGE"
      - name: Keep the logs and screenshots of a failure
        if: failure()
        uses: actions/upload-artifact@v6
        with:
          name: ${{ matrix.stage }}
          include-hidden-files: true
          path: |
            .ci/logs
            tests/end-to-end/target/browser/failed
