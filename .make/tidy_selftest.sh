#!/bin/sh
# A check that never fails is no check: each bad line below, put into an otherwise good tree, must make
# tidy.sh fail, and by the rule named. The good tree must pass.
set -u
work=$(mktemp -d) || exit 3
trap 'rm -rf "$work"' EXIT
tree=$work/tree
passed=0 failed=0

fresh() {
    rm -rf "$tree"
    mkdir -p "$tree/.make" "$tree/sim" "$tree/model/judge" "$tree/scenarios/src/language" "$tree/fuzz/low" "$tree/fuzz/high" "$tree/reports"
    for room in sim/ model/plan/ model/judge/ model/ scenarios/src/language/ fuzz/low/ fuzz/high/ fuzz/ reports/; do
        echo "| \`$room\` | what is there |" >>"$tree/${room%%/*}/README.md"
    done
    mkdir -p "$tree/.ci" "$tree/.github" "$tree/sim/real" "$tree/scenarios/src/real" "$tree/scenarios/start" "$tree/fuzz/tests/low"
    for feature in real search check explain coverage; do mkdir "$tree/fuzz/$feature" "$tree/reports/$feature"; done
    printf 'SCRIPTED = my-test\n' >"$tree/Makefile"
    : >"$tree/.make/my_test.sh"
    echo '/* SPDX-License-Identifier: MIT */' | tee "$tree/sim/a.c" "$tree/model/a.c" "$tree/model/judge/a.c" "$tree/sim/world.h" \
        "$tree/scenarios/src/language/a.c" "$tree/fuzz/a.c" "$tree/fuzz/low/a.c" "$tree/fuzz/high/a.c" "$tree/reports/a.c" >"$tree/fencepost.c"
    mkdir "$tree/model/plan"
    printf '%s\n' '/* SPDX-License-Identifier: MIT */' '#ifndef INSTR_H' '#define INSTR_H' 'struct instr {' '    union {' \
        '        int any_operand;' '        int send, open; /* indexes */' '    };' '};' '#endif' >"$tree/model/plan/instr.h"
    echo model/old.c >"$tree/.ci/sources.txt"
    cp "$tree/model/a.c" "$tree/model/old.c"
}

verdict() { # rule, what was tried: reads the output of tidy, and its status
    if [ "$status" -ne 0 ] && echo "$out" | grep -q -- "$1"; then
        passed=$((passed + 1))
    else
        failed=$((failed + 1))
        echo "not caught ($1): $2"
        echo "$out"
    fi
}

tidy() {
    status=0
    out=$(sh .make/tidy.sh "$tree" 2>&1) || status=$?
}

bad() { # file, rule, lines
    fresh
    printf '%b\n' "$3" >>"$tree/$1"
    tidy
    verdict "$2" "$1: $3"
}

good() {
    printf '%b\n' "$2" >>"$tree/$1"
}

fresh
good sim/a.c '/* malloc(1), 1.0 as a double, "time(0)" */\nconst char *text = "malloc(double) %d";'
good scenarios/src/language/a.c '#include <stdlib.h>\n#include "model/a.h"\n#include "sim/sim.h"'
good fuzz/a.c '#include <stdlib.h>\nvoid f(void *p)\n{\n    free(p);\n}'
good fuzz/high/a.c '#include "fuzz/low/a.h"\n#include "fuzz/high/a_part.h"'
good sim/a.sh "grep -E 'a\\\\|b' x | sed 's/a/b/' | tr '\\\\n' ' ' # a timeout of 5s"
good fuzz/a.c 'const struct compiled *c = &sp->c;\nint x = sp->c.signs == 0;'
good fuzz/tests/low/a_test.sh ': a test'
good fuzz/tests/low/a.fence 'fencepost 2'
good scenarios/start/a.fence 'fencepost 2'
good .github/CONTRIBUTING.md 'See `fuzz/low/a.c`, `high/a.c`, `world.h`, `judge/` and `fuzz/NAME.c`. Run scenarios/start/a.fence.'
good .ci/sources.txt sim/a.c
good model/old.c '#include "model/plan/instr.h"\nint f(struct instr *k) { return k->open; }'
good model/a.c '#include "model/plan/instr.h"\nvoid f(struct instr *k) { k->open = k->any_operand; }'
good model/a.c 'struct door {\n    int open;\n};\nint g(struct door *k) { return k->open; }'
good fuzz/a.c 'int is_worse = kind > CELL_SAFE;'
good fencepost.c '#include "reports/a.h"'
good sim/world.h 'struct tight {\n    int a;\n};\nstatic_assert(sizeof(struct tight) == 4, "no padding");'
tidy
if [ $status -eq 0 ]; then passed=$((passed + 1)); else failed=$((failed + 1)); echo "the good tree fails:"; echo "$out"; fi

bad sim/a.c 'lower folder' '#include "model/plan/words.h"'
bad model/a.c 'lower folder' '#include "scenarios/src/runner/run.h"'
bad scenarios/src/language/a.c 'lower folder' '#include "fuzz/schedules/sample.h"'
bad fuzz/a.c 'lower folder' '#include "reports/text/text.h"'
bad fuzz/low/a.c 'lower folder' '#include "fuzz/high/a.h"'
bad fuzz/high/a.c 'another folder' '#include "fuzz/low/a_part.h"'
bad fuzz/high/a.c 'only tests' '#include "fuzz/tests/a.h"'
bad scenarios/a.c 'in no map' '/* SPDX-License-Identifier: MIT */'
bad fuzz/README.md 'no folder' '| `fuzz/gone/` | nothing |'
bad model/a.c 'gate_acts' 'int a = gate_on(p, 0);'
bad sim/a.c 'names its top folder' '#include "queue.h"'
bad model/a.c 'only tests' '#include "sim/tests/test.h"'
bad sim/a.c 'no use for' '#include <stdio.h>'
bad model/a.c 'no use for' '#include <stdlib.h>'
bad scenarios/src/language/a.c 'no use for' '#include <ctype.h>'
bad model/a.c 'allocates' 'void *p(void)\n{\n    return malloc(1);\n}'
bad model/a.c 'allocates' 'void f(void *p)\n{\n    free(p);\n}'
bad sim/a.c 'alloca' 'char *p = alloca(1);'
bad sim/a.c 'stdio' 'int n = snprintf(b, 1, "x");'
bad model/a.c 'stdio' 'FILE *f;'
bad scenarios/src/language/a.c 'clock' 'long t = time(NULL);'
bad sim/a.c 'clock' 'int t = clock_gettime(0, 0);'
bad fuzz/a.c 'random' 'int r = rand();'
bad scenarios/src/language/a.c 'environment' 'char *e = getenv("X");'
bad reports/a.c 'locale' 'int a = setlocale(0, "");'
bad scenarios/src/language/a.c 'locale' 'int a = isdigit(c);'
bad sim/a.c 'qsort' 'int f(void)\n{\n    qsort(a, 1, 1, 0);\n}'
bad scenarios/src/language/a.c 'read by libc' 'int a = atoi(s);'
bad model/a.c 'floating' 'double x;'
bad reports/a.c 'floating' 'static const float x = 1;'
bad sim/a.c '128' '__int128 x;'
bad sim/a.c 'machine chooses' 'unsigned long x;'
bad sim/a.c 'a tab' '\tint x;'
bad sim/a.c 'blanks' 'int x;  '
bad reports/a.c 'prints an address' 'const char *s = "%p";'
bad sim/world.h 'does not assert' 'struct loose {\n    int a;\n};'
bad sim/world.h 'has padding' \
    'struct wide {\n    int a;\n    long long b;\n};\nstatic_assert(sizeof(struct wide) == 16, "no padding");'

bad sim/a.sh 'basic regular' 'grep -q "a\\|b" x'
bad sim/a.sh 'in sed' 'x=$(sed "s/a/&\\nb/" x)'
bad sim/a.sh 'bash 3.2' 'n=${n:-$({ true; } 2>&1)}'
bad sim/a.sh 'sed -i' 'sed -i s/a/b/ x'
bad sim/a.sh 'coreutils' 'if timeout 5 x; then :; fi'
bad sim/a.sh 'nproc' 'n=$(nproc)'
bad sim/a.sh 'an option' 'x | head -n -1'
bad sim/a.awk 'parentheses' '{ print a == 1 ? b : c }'
bad sim/a.sh 'wc pads' '[ "$(wc -l <x)" = 1 ]'

bad reports/a.c 'does not decide again' 'int x = usual_harms();'
bad reports/a.c 'does not decide again' 'int x = ROLE_WARNING;'
bad fuzz/a.c 'case is constant' 'struct compiled copy = *c;'
bad fuzz/a.c 'case is constant' 'void *p = (struct compiled *)c;'
bad fuzz/a.c 'case is constant' 'struct model_plan *p = &sp->c.model;'
bad reports/a.c 'case is constant' 'int x = sp->c.signs |= 1;'
bad reports/a.c 'make a run' 'struct sim *s = sim_new(p, m, q, 0);'
bad fuzz/a.c 'only run_end.c' 'struct until later = {2 * horizon, 0};'
bad fuzz/a.c 'only run_end.c' 'int x = space_end_at(sp, u);'
bad reports/a.c 'policy.h shrinks' 'int x = shrink(p, s);'
bad fuzz/a.c 'macros of run.h' 'int kind = FAULTS_NONE;'
bad model/judge/a.c 'only a roster' '#include "sim/sim.h"'
bad model/judge/a.c 'only a roster' 'struct model_plan *p;'
bad fuzz/a.c 'only cell_make_safe' 'int kind = CELL_SAFE;'
bad fuzz/a.c 'through instr_open' '#include "model/plan/instr.h"\nint f(struct instr *k) { return k->open == 1; }'
bad fuzz/a.c 'through instr_send' '#include "model/plan/instr.h"\nvoid f(struct instr *k) { k->open = k->send; }'
bad fuzz/low/a_test.sh 'belong in TOP/tests' ': a test'
bad fuzz/low/a.fence 'holds only code' 'fencepost 2'
bad Makefile 'no script of that name' 'SCRIPTED += other'
bad Makefile 'only scripts in .make' 'other: ; sh fuzz/other.sh'
bad scenarios/start/a.c 'belongs in scenarios/src' '/* SPDX-License-Identifier: MIT */'
bad scenarios/src/real/a.fence 'belong in the library' 'fencepost 2'
bad fuzz/low/explain_more.c 'in the folder explain' '/* SPDX-License-Identifier: MIT */'
bad README.md 'there is no scenarios/gone.fence' '    fencepost run scenarios/gone.fence'
bad scenarios/start/README.md 'there is no .make/gone.sh' 'See `.make/gone.sh`.'
bad .github/CONTRIBUTING.md 'there is no gone.c' 'See `gone.c`.'
bad fuzz/README.md 'there is no low/world.h' 'See `low/world.h`.'
bad .ci/sources.txt 'there is no sim/gone.c' sim/gone.c

fresh
mv "$tree/sim/real" "$tree/sim/linux"
tidy
verdict 'in each of its layers' 'a feature with another name in one layer'

fresh
mkdir "$tree/fuzz/tests/other"
tidy
verdict 'name of no code folder' 'a folder of tests with a name of its own'

fresh
echo 'int x;' >"$tree/sim/b.c"
tidy
verdict 'SPDX' 'a file without a licence line'

fresh
for i in $(seq 40); do : >"$tree/fuzz/low/$i.txt"; done
tidy
verdict 'more than 40' 'a folder that is too full'

fresh
mkdir "$tree/src"
tidy
verdict 'at the top' 'another folder at the top'

echo "$passed passed, $failed failed"
[ $failed -eq 0 ]
