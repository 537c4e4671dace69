#!/bin/sh
# SPDX-License-Identifier: MIT
#
# lcov_fails_test.sh: if genhtml fails, make coverage still writes Fencepost's own pages, and a note in place of lcov's.
# shellcheck disable=SC2016 # it writes a script, which expands its own variables
. sim/tests/outside.sh

write_writers
mkdir bin built
ln -s "$fencepost" built/fencepost
printf '#!/bin/sh\n[ "$1" != --version ] || exec echo "LCOV version 9.9"\necho "a bug of genhtml" >&2\nexit 1\n' >bin/genhtml
chmod +x bin/genhtml

name='make coverage with a genhtml that fails'
if (cd "$tree" && PATH=$work/bin:$PATH BUILD=$work/built OUT=$work/pages SCENARIO=$work/writers.fence \
    sh .make/coverage.sh) >out 2>err; then good; else bad 'it fails too'; fi
complains 'lcov could not write these pages (LCOV version 9.9)'
complains 'a bug of genhtml'
holds pages/index.html 'Without faults, '
holds pages/index.html 'href="lcov-designs/index.html"'
holds pages/lcov-designs/index.html 'lcov could not write these pages'

name='make coverage with a genhtml that does not start'
printf '#!/bin/sh\necho "a module is missing" >&2\nexit 2\n' >bin/genhtml
(cd "$tree" && PATH=$work/bin:$PATH BUILD=$work/built OUT=$work/pages SCENARIO=$work/writers.fence sh .make/coverage.sh) >out 2>err
complains 'genhtml does not start'
complains 'a module is missing'
is_not_there pages/lcov-designs
conclude
