name: CI
on:
  push:
  pull_request:
  schedule: # its jobs run only if the repository has the variable RUN_SCHEDULED_JOBS with the value true
    - cron: "17 2 * * *"
  workflow_dispatch:
permissions:
  contents: read
concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}
jobs:
  ci:
    if: github.event_name != 'schedule' || vars.RUN_SCHEDULED_JOBS == 'true'
    runs-on: ubuntu-latest
    # Warnings are errors here, and other versions of the compilers and linters warn of other things.
    container: debian:12
    timeout-minutes: 45
    steps:
      - name: Install git and the build tools
        run: apt-get update && apt-get install -y --no-install-recommends binutils ca-certificates git libc6-dev make
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      # The checkout belongs to the runner's user, and the container runs as root.
      - name: Let git read the checkout
        run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - name: Install GCC 16 and Node.js 26
        run: sh .ci/toolchain.sh /opt/toolchain >>"$GITHUB_PATH"
      - name: Build and check everything
        run: .ci/run
        timeout-minutes: 40
      - name: Keep the logs
        if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: logs
          path: build/log
          retention-days: 14

  macos:
    if: github.event_name != 'schedule' || vars.RUN_SCHEDULED_JOBS == 'true'
    runs-on: macos-latest
    timeout-minutes: 45
    defaults:
      run:
        shell: bash # with pipefail
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - name: Replay, test and install with Apple's tools alone
        run: |
          make replay
          make test
          make install prefix="$RUNNER_TEMP/prefix"
          make installcheck prefix="$RUNNER_TEMP/prefix"
      - name: Install libFuzzer and lcov
        run: |
          brew install llvm lcov
          echo "$(brew --prefix llvm)/bin" >>"$GITHUB_PATH"
      - name: Fuzz
        run: make fuzz SCENARIO=scenarios/start/redis-lock.fence CASE=fenced FIND=harm RUNS=2000
      - name: Write the reports
        run: make coverage report PLAYGROUND=no
      - name: Keep the logs
        if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: logs-macos
          path: build/log
          retention-days: 14

  nightly-parts:
    if: (github.event_name == 'schedule' && vars.RUN_SCHEDULED_JOBS == 'true') || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-latest
    timeout-minutes: 5
    outputs:
      parts: ${{ steps.list.outputs.parts }}
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - id: list
        run: echo "parts=$(.ci/run nightly --list | jq -Rc 'split(" ")')" >>"$GITHUB_OUTPUT"

  nightly:
    needs: nightly-parts
    strategy:
      fail-fast: false
      matrix:
        part: ${{ fromJSON(needs.nightly-parts.outputs.parts) }}
    runs-on: ubuntu-latest
    container: debian:12
    timeout-minutes: 75
    steps:
      - name: Install git and the build tools
        run: apt-get update && apt-get install -y --no-install-recommends binutils ca-certificates git libc6-dev make
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
          # The part `speed` builds the last release, so it needs the history.
          fetch-depth: ${{ matrix.part == 'speed' && '0' || '1' }}
      - name: Let git read the checkout
        run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - name: Install GCC 16 and Node.js 26
        run: sh .ci/toolchain.sh /opt/toolchain >>"$GITHUB_PATH"
      - name: Run this part at full depth
        run: .ci/run nightly ${{ matrix.part }}
        timeout-minutes: 70
      - name: Keep the logs
        if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: logs-${{ matrix.part }}
          path: build/log
          retention-days: 14
