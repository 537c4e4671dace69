# An hour for each sanitizer, four times a day; the corpus that it gathers is what pull requests begin with.
name: ClusterFuzzLite batch fuzzing
on:
  schedule: # its jobs run only if the repository has the variable RUN_SCHEDULED_JOBS with the value true
    - cron: '0 0/6 * * *'
permissions: read-all
jobs:
  BatchFuzzing:
    if: vars.RUN_SCHEDULED_JOBS == 'true'
    runs-on: ubuntu-latest
    strategy:
      fail-fast: false
      matrix:
        sanitizer:
          - address
          - undefined
          - memory
    steps:
      - name: Build Fuzzers (${{ matrix.sanitizer }})
        id: build
        uses: google/clusterfuzzlite/actions/build_fuzzers@v1
        with:
          language: c
          sanitizer: ${{ matrix.sanitizer }}
      - name: Run Fuzzers (${{ matrix.sanitizer }})
        id: run
        uses: google/clusterfuzzlite/actions/run_fuzzers@v1
        with:
          github-token: ${{ secrets.GITHUB_TOKEN }}
          fuzz-seconds: 3600
          mode: batch
          sanitizer: ${{ matrix.sanitizer }}
          output-sarif: true
