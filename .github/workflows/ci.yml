name: CI
on:
  push:
  pull_request:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:
permissions:
  contents: read
concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}
jobs:
  ci:
    runs-on: ubuntu-latest
    # Warnings are errors here, and other versions of the compilers and linters warn of other things.
    container: debian:12
    timeout-minutes: 110
    steps:
      - name: Install git and a compiler
        run: apt-get update && apt-get install -y --no-install-recommends ca-certificates git gcc libc6-dev make
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      # The checkout belongs to the runner's user, and the container runs as root.
      - name: Let git read the checkout
        run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - name: Build and check everything
        run: .ci/run
        timeout-minutes: 30
      - name: Check the other compilers and the packages, and run the tests at full depth
        if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
        run: .ci/run nightly
        timeout-minutes: 70
      - name: Keep the logs
        if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: logs
          path: build/log
          retention-days: 14
