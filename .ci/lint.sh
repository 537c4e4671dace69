#!/bin/sh
# lint.sh: runs clang-tidy, shellcheck, flake8, mypy and TypeScript's checker on the files that are new since the
# release, and actionlint on all workflows.
. .make/steps.sh

new() { sh .ci/new_files.sh "$@"; }
need() { have "$1" || { echo "skipped: $1 is missing (make deps-ci)" && return 77; }; }

# The analyzer follows fewer paths in each function than by default. Its default takes five minutes.
lint_c() {
    need clang-tidy || return
    nodes=8000
    [ -z "${FENCEPOST_SHALLOW:-}" ] || nodes=1000
    headers=$(new -name '*.h' | paste -sd '|' -)
    new -name '*.c' | xargs -P "$JOBS" -I FILE_NAME clang-tidy --quiet --header-filter="$headers" FILE_NAME -- \
        -std=c23 -I. -Imodel/native -D_POSIX_C_SOURCE=200809L -D_XOPEN_SOURCE=700 -D_FILE_OFFSET_BITS=64 -fno-caret-diagnostics \
        -Xclang -analyzer-config -Xclang max-nodes=$nodes
}

lint_shell() {
    need shellcheck || return
    new -name '*.sh' | xargs shellcheck --external-sources --source-path=SCRIPTDIR .ci/run
}

# run_python MODULE ARGUMENT...
run_python() {
    python=$(python_with "$1") || { echo "skipped: $1 is missing (make deps-ci)" && return 77; }
    "$python" -m "$@"
}

# shellcheck disable=SC2046 # lists of files
lint_python() { run_python flake8 --max-line-length 120 $(new -name '*.py'); }

# shellcheck disable=SC2046
lint_python_types() {
    run_python mypy --strict --cache-dir "$BUILD/mypy" $(new -name '*.py' ! -name '*_test.py' ! -path '*/tests/*' ! -path '*/examples/*' \
        ! -path '*/conformance/protocols/*')
}

# The scripts of a page share their names, so tsc reads the old ones too. Only errors in new ones count.
lint_browser() {
    PATH=$BUILD/typescript/node_modules/.bin:$PATH
    need tsc || return
    { echo "$scripts" && echo reports/page/viewer/*.js; } |
        xargs tsc --allowJs --checkJs --noEmit --strict false --target es2020 --lib es2020,dom,dom.iterable >"$BUILD/log/tsc"
    ! grep '^[^ ]' "$BUILD/log/tsc" | grep -vFf .ci/sources.txt
}

# make deps-ci puts it below $BUILD, because Debian does not have it. That takes micromamba, so it runs only at night.
lint_workflows() (
    PATH=$PATH:$BUILD/actionlint/bin
    have actionlint || { echo "skipped: actionlint is missing (make deps-ci installs it with micromamba)" && exit 77; }
    actionlint .github/workflows/*
)

step clang-tidy lint_c
step shellcheck lint_shell
step flake8 lint_python
step mypy lint_python_types
[ -n "${FENCEPOST_SHALLOW:-}" ] || step actionlint lint_workflows
scripts=$(new -name '*.js' ! -name '*_test.js')
[ -z "$scripts" ] || step "TypeScript's checker" lint_browser
finish
