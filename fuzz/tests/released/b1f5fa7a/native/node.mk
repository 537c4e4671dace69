# Builds and tests a node in C or C++. For other files: make NODE='a.c b.c' SCENARIO=mine.fence
#
#   make fuzz        searches on all cores, and writes a finding to found.fence
#   make coverage    says whether the code failed, and shows the lines that only faults reach. It needs lcov
#   make libfuzzer   searches with libFuzzer, which the coverage of your code guides. It needs clang
NODE ?= election.c
SCENARIO ?= election.fence
CFLAGS ?= -O2 -g
RUNS ?= 20000
OUT ?= coverage
LONG ?= --strict
FENCEPOST_FLAGS ?= $(shell pkg-config --cflags --libs fencepost)
SOURCES = $(NODE) $(FENCEPOST_FLAGS) $(LDLIBS) $(if $(filter %.cpp %.cc %.cxx,$(NODE)),-lstdc++ -lm)
GCOV ?= $(if $(findstring clang,$(shell $(CC) --version)),$(shell $(CC) -print-prog-name=llvm-cov) gcov,gcov)
# lcov 2 is stricter, and the counts of a node that has died do not add up.
LCOV_FLAGS = -q $(if $(filter 1.%,$(shell lcov --version 2>&1)),--rc lcov_branch_coverage=1,\
    --branch-coverage --ignore-errors $(LCOV_IGNORES))
LCOV_IGNORES = unused,mismatch,negative,inconsistent
QUIETLY = >$(OUT)/counts/log 2>&1 || { cat $(OUT)/counts/log >&2; false; }
LCOV = lcov $(LCOV_FLAGS) -c -d $(OUT)/counts --exclude '/usr/*' --gcov-tool $(abspath $(OUT))/counts/gcov
CHOSEN = $(SCENARIO) $(CASE:%=--case %)
ONE_CASE = $(or $(CASE),$(shell awk '$$1 == "case" && !/violates/ { print $$2; exit }' $(SCENARIO)),today)
SETTINGS = FENCEPOST_SCENARIO=$(SCENARIO) FENCEPOST_CASE=$(ONE_CASE) FENCEPOST_FIND=$(FIND)

my-sim: $(NODE)
	$(CC) $(CFLAGS) $(SOURCES) -o $@

fuzz: my-sim
	./my-sim fuzz $(CHOSEN) $(FIND:%=--find %) -o found.fence

libfuzzer: my-sim
	clang $(CFLAGS) -fsanitize=fuzzer $(SOURCES) -o my-fuzzer
	@rm -f found.input && mkdir -p corpus && $(SETTINGS) FENCEPOST_SEEDS=corpus ./my-fuzzer
	$(SETTINGS) ./my-fuzzer -runs=$(RUNS) -seed=1 -verbosity=0 -exact_artifact_path=found.input corpus || \
	    { [ ! -f found.input ] || ./my-sim shrink $(SCENARIO) --case $(ONE_CASE) $(FIND:%=--find %) found.input -o found.fence; false; }

# The two -u flags let a node that dies write its counts. Status 1 is a failure, and 4 means that something was not
# judged. The first search goes on past its findings. The second lets runs go on after their faults, which shows a stall.
# It uses a build without counts, because only that checks whether the node is deterministic.
coverage:
	@mkdir -p $(OUT)/counts && cd $(OUT) && rm -rf counts/*.gc* counts/*.o findings lcov index.html
	@printf '#!/bin/sh\nexec $(GCOV) "$$@"\n' >$(OUT)/counts/gcov && chmod +x $(OUT)/counts/gcov
	@for file in $(NODE); do $(CC) $(CFLAGS) -O0 --coverage $(filter -I%,$(FENCEPOST_FLAGS)) -c $$file -o $(OUT)/counts/$$(echo $$file | tr /. __).o || exit; done
	@$(CC) $(CFLAGS) --coverage $(if $(filter Linux,$(shell uname)),-u __gcov_dump -u __gcov_reset) $(OUT)/counts/*.o $(filter-out $(NODE),$(SOURCES)) -o $(OUT)/counts/sim
	@$(CC) $(CFLAGS) -w $(SOURCES) -o $(OUT)/sim
	@set -e; status=0; : >$(OUT)/answers.txt; \
	play() { "$$@" $(CHOSEN) >>$(OUT)/answers.txt 2>&1 || case $$? in \
	    1) status=1 ;; 4) [ $$status = 1 ] || status=4 ;; *) tail -n 20 $(OUT)/answers.txt >&2; exit 2 ;; esac; }; \
	play $(OUT)/sim run; \
	$(OUT)/counts/sim run $(CHOSEN) --only none >/dev/null 2>&1 || true; \
	$(LCOV) -t run -o $(OUT)/run.info $(QUIETLY); \
	$(OUT)/counts/sim run $(CHOSEN) --json >$(OUT)/counts/run.json 2>/dev/null || true; \
	! grep -q '"verdict":"violates"' $(OUT)/counts/run.json || status=1; \
	play $(OUT)/counts/sim fuzz -j 1 -n $(RUNS) --keep-going --state $(OUT)/findings; \
	$(LCOV) -t fuzz -o $(OUT)/fuzz.info $(QUIETLY); \
	[ $$status = 1 ] || play $(OUT)/sim fuzz -j 1 -n 200 $(LONG) -o $(OUT)/findings/strict.fence; \
	awk -F '[:,]' -v status=$$status -v out='$(OUT)' -v here='$(CURDIR)/' -v chosen='$(strip $(CHOSEN))' \
	    "$$COVERAGE_PAGE" $(OUT)/run.info $(OUT)/fuzz.info
	@genhtml $(LCOV_FLAGS) --legend --html-prolog $(OUT)/counts/prolog -o $(OUT)/lcov $(OUT)/fuzz.info $(QUIETLY)
	@echo "Open $(OUT)/index.html"

# Reads the two tracefiles. Writes the answer, index.html, lines.txt, and the top of lcov's pages.
define COVERAGE_PAGE
function html(s) { gsub(/&/, "\\&amp;", s); gsub(/</, "\\&lt;", s); gsub(/@/, "\\&#64;", s); return s }
function counted(n, noun) { return (n + 0) " " noun (n == 1 ? "" : "s") }
function show_source(file,    n, text, m) {
    print "<h2>" html(index(file, here) == 1 ? substr(file, length(here) + 1) : file) "</h2><pre tabindex=0>" >page
    for (n = 1; (getline text <file) > 0; n++) {
        m = mark[file, n]
        printf "<span class='%s'>%-11s %4d  %s</span>\n", m, label[m], n, html(text) >page
        if (m in words) print file ":" n ": " words[m] " this line" >list
    }
    print "</pre>" >page
}
BEGIN {
    page = out "/index.html"; list = out "/lines.txt"; prolog = out "/counts/prolog"; answers = out "/answers.txt"
    label["faults"] = "only faults"; words["faults"] = "only faults reach"
    label["never"] = "not reached"; words["never"] = "nothing reached"
    printf "" >list
}
/^SF:/ { file = substr($$0, 4); if (!seen[file]++) files[++n_files] = file }
/^DA:/ && $$3 > 0 && mark[file, $$2] != "ran" { mark[file, $$2] = NR == FNR ? "ran" : "faults" }
/^DA:/ && !mark[file, $$2] { mark[file, $$2] = "never" }
END {
    for (line in mark) { lines++; count[mark[line]]++ }
    while ((("ls " out "/findings") | getline name) > 0)
        if (name ~ /\.fence$$/ && !findings++) first = out "/findings/" name
    if (status == 1) {
        verdict = "The code FAILED" (findings ? ", with " counted(findings, "finding") : "") "."
        advice = "To see why: " out "/sim " (findings ? "explain " first : "run --strict " chosen)
    } else if (status == 4) {
        verdict = "Undecided: the code was not judged in full."
        advice = "The reason is at the end of " answers
    } else {
        verdict = "No failure was found."
        advice = "This is a sample, and no proof."
    }
    reach = "Of " counted(lines, "line") ", only faults reach " (count["faults"] + 0) ", and nothing reached " (count["never"] + 0) "."
    print verdict "\n" advice "\n" reach

    top = "<!doctype html><html lang=en><meta charset=utf-8><meta name=viewport content='width=device-width'><title>" verdict "</title>"
    banner = "<header style='font: 16px/1.5 sans-serif; padding: 1px 16px; color: white; background: " (status == 1 ? "#a11" : "#445")
    banner = banner "'><h1>" verdict "</h1><p>" html(advice) "</p></header>"
    print top "<link rel=stylesheet href='@basedir@gcov.css'><body>" banner >prolog
    print "<p><a href='@basedir@../index.html'>The lines that only faults reach</a></p>" >prolog
    print top "<style>main { font: 16px/1.5 sans-serif; margin: 16px } pre { font-size: 13px; overflow-x: auto }" >page
    print "span { display: inline-block; min-width: 100% } .faults { background: #cfe3ff } .never { background: #ffd6d1 }</style>" >page
    print "<body>" banner "<main><p><b>" reach "</b> A line that ran can still be wrong." >page
    print "<p>This is <code>" html(chosen) "</code>. The other timings that a search tries count as faults." >page
    print "<a href='lcov/index.html'>lcov shows each branch, and how often each line ran</a>." >page
    print "<details" (status == 4 ? " open" : "") "><summary>What the run and the search said</summary><pre tabindex=0>" >page
    while ((getline text <answers) > 0) print html(text) >page
    print "</pre></details>" >page
    for (i = 1; i <= n_files; i++) show_source(files[i])
    print "</main>" >page
}
endef
export COVERAGE_PAGE

# NODE may name other files than last time, so my-sim is always built anew.
.PHONY: my-sim fuzz libfuzzer coverage
