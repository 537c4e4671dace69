# Once a day: the corpus without what adds nothing, as batch fuzzing asks for, and then what it covers.
name: ClusterFuzzLite cron tasks
on:
  schedule: # its jobs run only if the repository has the variable RUN_SCHEDULED_JOBS with the value true
    - cron: '0 3 * * *'
permissions: read-all
jobs:
  Pruning:
    if: vars.RUN_SCHEDULED_JOBS == 'true'
    runs-on: ubuntu-latest
    steps:
      - name: Build Fuzzers
        id: build
        uses: google/clusterfuzzlite/actions/build_fuzzers@v1
        with:
          language: c
      - name: Run Fuzzers
        id: run
        uses: google/clusterfuzzlite/actions/run_fuzzers@v1
        with:
          github-token: ${{ secrets.GITHUB_TOKEN }}
          fuzz-seconds: 600
          mode: prune
          output-sarif: true
  Coverage:
    if: vars.RUN_SCHEDULED_JOBS == 'true'
    runs-on: ubuntu-latest
    steps:
      - name: Build Fuzzers
        id: build
        uses: google/clusterfuzzlite/actions/build_fuzzers@v1
        with:
          language: c
          sanitizer: coverage
      - name: Run Fuzzers
        id: run
        uses: google/clusterfuzzlite/actions/run_fuzzers@v1
        with:
          github-token: ${{ secrets.GITHUB_TOKEN }}
          fuzz-seconds: 600
          mode: coverage
          sanitizer: coverage
