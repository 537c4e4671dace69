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
FENCEPOST_FLAGS ?= $(shell pkg-config --cflags --libs fencepost)

# NODE and SCENARIO are lists, unless the whole text names one file. So a path may have spaces.
quoted = '$(subst ','\'',$(1))'
shell_word = $(if $(word 2,$(1))$(findstring ',$(1)),$(call quoted,$(1)),$(1))
paths = $(if $(shell [ ! -e $(call quoted,$(1)) ] || echo one),$(call shell_word,$(1)),$(1))
NODE_FILES = $(call paths,$(NODE))
SCENARIO_FILES = $(call paths,$(SCENARIO))
TO = $(call shell_word,$(OUT))

LIBRARIES = $(FENCEPOST_FLAGS) $(LDLIBS) $(if $(filter %.cpp %.cc %.cxx,$(NODE)),-lstdc++ -lm)
SOURCES = $(NODE_FILES) $(LIBRARIES)
IS_CLANG = $(findstring clang,$(shell $(CC) --version))
# gcov reads only what a gcc of its own version wrote, so it is the one beside the compiler: gcov-16 for gcc-16.
GCOV_OF_GCC = $(wildcard $(shell command -v $(firstword $(CC)) | sed -n 's|g\{0,1\}cc\([^/]*\)$$|gcov\1|p'))
GCOV ?= $(if $(IS_CLANG),$(shell $(CC) -print-prog-name=llvm-cov) gcov,$(or $(GCOV_OF_GCC),gcov))
IS_LCOV_1 = $(filter 1.%,$(shell lcov --version 2>&1))
# lcov 2 is stricter, and the counts of a node that has died do not add up.
LCOV_FLAGS = -q $(if $(IS_LCOV_1),--rc lcov_branch_coverage=1,--branch-coverage --ignore-errors $(LCOV_IGNORES))
LCOV_IGNORES = unused,mismatch,negative,inconsistent
QUIETLY = >$(TO)/counts/log 2>&1 || { echo 'lcov failed. It said:' >&2; cat $(TO)/counts/log >&2; false; }
# No lcov can run a gcov whose path has a space. lcov 1 takes no arguments for it either, so it finds a script by name.
LCOV = PATH=$$(cd $(TO)/counts && pwd):$$PATH lcov $(LCOV_FLAGS) -c -b . -d $(TO)/counts --exclude '/usr/*' \
    $(addprefix --gcov-tool ,$(if $(IS_LCOV_1),fencepost-gcov,$(GCOV)))
CHOSEN = $(SCENARIO_FILES) $(CASE:%=--case %)
ONE_CASE = $(or $(CASE),$(shell awk '$$1 == "case" && !/violates/ { print $$2; exit }' $(SCENARIO_FILES)),today)
SETTINGS = FENCEPOST_SCENARIO=$(SCENARIO_FILES) FENCEPOST_CASE=$(ONE_CASE) FENCEPOST_FIND=$(FIND)

# $(call may_replace,FILE,TEST): stops if the file exists, unless the test shows that these rules wrote it.
may_replace = [ ! -L $(1) ] && { [ ! -e $(1) ] || $(2); } || \
    { echo $(1) 'would be lost, and may be yours. Move it.' >&2; exit 2; }

IGNORED_BY_fuzz = RUNS OUT
IGNORED_BY_libfuzzer = OUT
IGNORED_BY_coverage = FIND
$(foreach name,$(if $(filter 0,$(MAKELEVEL)),SCENARIOS $(IGNORED_BY_$(MAKECMDGOALS))),$(if \
    $(filter command,$(origin $(name))),$(shell echo 'note: make $(MAKECMDGOALS) ignores $(name).' >&2)))

my-sim:
	@$(call may_replace,$@,grep -q FENCEPOST_ $@)
	$(CC) $(CFLAGS) $(SOURCES) -o $@

fuzz: my-sim
	./my-sim fuzz $(CHOSEN) $(FIND:%=--find %) -o found.fence

# Apple's cc is a clang without libFuzzer.
FUZZ_CC = $(if $(and $(IS_CLANG),$(filter-out Apple,$(firstword $(shell $(CC) --version)))),$(CC),clang)
libfuzzer: my-sim
	@! ./my-sim shrink -o found.fence /dev/null 2>&1 | grep 'would be lost' >&2
	@$(call may_replace,my-fuzzer,grep -q FENCEPOST_ my-fuzzer)
	@$(call may_replace,found.input,cksum found.input | cmp -s - .found.sum)
	$(FUZZ_CC) $(CFLAGS) -fsanitize=fuzzer $(SOURCES) -o my-fuzzer
	@rm -f found.input && mkdir -p corpus && $(SETTINGS) FENCEPOST_SEEDS=corpus ./my-fuzzer
	$(SETTINGS) ./my-fuzzer -runs=$(RUNS) -seed=1 -verbosity=0 -exact_artifact_path=found.input corpus || \
	    { [ ! -f found.input ] || { cksum found.input >.found.sum && \
	    ./my-sim shrink $(SCENARIO_FILES) --case $(ONE_CASE) $(FIND:%=--find %) found.input -o found.fence; }; false; }

# OUT may hold other files too. A finished report has the checksums of its own; any other is known by its gcov.
REPORT = index.html answers.txt lines.txt run.info fuzz.info sim
HAS_REPORT = grep -qs '^exec .*cov' $(TO)/counts/fencepost-gcov $(TO)/counts/gcov
IS_UNCHANGED = { [ ! -f $(TO)/counts/sums ] || (cd $(TO) && cksum $$name | grep -qxFf counts/sums); }
remove-coverage:
	@ls -d $(NODE_FILES) $(SCENARIO_FILES) >/dev/null
	@for name in counts findings lcov; do $(call may_replace,$(TO)/$$name,$(HAS_REPORT)); done
	@for name in $(REPORT); do $(call may_replace,$(TO)/$$name,{ $(HAS_REPORT) && $(IS_UNCHANGED); }); done
	@mkdir -p $(TO)/counts && cd $(TO) && for name in findings/search findings/*.state findings/*.fence; do \
	    if grep -Eqs '^fencepost-search| minimal: ' "$$name" && { [ ! -f counts/sums ] || cksum "$$name" | grep -qxFf counts/sums; }; \
	    then rm "$$name"; fi; done && rm -f $(REPORT) counts/sums counts/*.gcda counts/*.gcno counts/*.o
	@[ ! -d $(TO)/lcov ] || find $(TO)/lcov -type f -name '*.html' -exec grep -q 'index.html.>The lines that only faults reach' {} \; -exec rm {} +

# The two -u flags let a node that dies write its counts. Status 1 is a failure, and 4 means that something was not
# judged. The first search goes on past its findings. The second lets runs go on after their faults, which shows a stall.
# It uses a build without counts, because only that checks whether the node is deterministic.
coverage: remove-coverage
	@printf '#!/bin/sh\nexec $(GCOV) "$$@"\n' >$(TO)/counts/fencepost-gcov && chmod +x $(TO)/counts/fencepost-gcov
	@for flag in $(FENCEPOST_FLAGS); do case $$flag in -I*) set -- "$$@" "$$flag" ;; esac; done; for file in $(NODE_FILES); do \
	    $(CC) $(CFLAGS) -O0 --coverage "$$@" -c "$$file" -o $(TO)/counts/$$(echo "$$file" | tr '/. ' ___).o || exit; done
	@$(CC) $(CFLAGS) --coverage $(if $(filter Linux,$(shell uname)),-u __gcov_dump -u __gcov_reset) $(TO)/counts/*.o $(LIBRARIES) -o $(TO)/counts/sim
	@$(CC) $(CFLAGS) -w $(SOURCES) -o $(TO)/sim
	@set -e; status=0; : >$(TO)/answers.txt; \
	play() { "$$@" $(CHOSEN) >>$(TO)/answers.txt 2>&1 || case $$? in \
	    1) status=1 ;; 4) [ $$status = 1 ] || status=4 ;; *) tail -n 20 $(TO)/answers.txt >&2; exit 2 ;; esac; }; \
	play $(TO)/sim run; \
	$(TO)/counts/sim run $(CHOSEN) --only none >/dev/null 2>&1 || true; \
	$(LCOV) -t run -o $(TO)/run.info $(QUIETLY); \
	$(TO)/counts/sim run $(CHOSEN) --json >$(TO)/counts/run.json 2>/dev/null || true; \
	! grep -q '"verdict":"violates"' $(TO)/counts/run.json || status=1; \
	play $(TO)/counts/sim fuzz -j 1 -n $(RUNS) --keep-going --state $(TO)/findings; \
	$(LCOV) -t fuzz -o $(TO)/fuzz.info $(QUIETLY); \
	[ $$status = 1 ] || [ -z "$(LONG)" ] || play $(TO)/sim fuzz -j 1 -n 200 $(LONG) -o $(TO)/findings/long.fence; \
	out=$(TO) out_word=$(call quoted,$(TO)) here=$(call quoted,$(CURDIR)/) chosen=$(call quoted,$(strip $(CHOSEN))) \
	    awk -F '[:,]' -v status=$$status "$$COVERAGE_PAGE" $(TO)/run.info $(TO)/fuzz.info
	@cd $(TO) && { cksum $(REPORT) && find findings -type f -newer counts/fencepost-gcov -exec cksum {} +; } >counts/sums
	@genhtml $(LCOV_FLAGS) --legend --html-prolog $(TO)/counts/prolog -o $(TO)/lcov $(TO)/fuzz.info $(QUIETLY)
	@echo Open $(TO)/index.html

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
    out = ENVIRON["out"]; out_word = ENVIRON["out_word"]; here = ENVIRON["here"]; chosen = ENVIRON["chosen"]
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
    while ((("ls " out_word "/findings") | getline name) > 0)
        if (name ~ /\.fence$$/ && !findings++) first = out_word "/findings/" name
    if (status == 1) {
        verdict = "The code FAILED" (findings ? ", with " counted(findings, "finding") : "") "."
        advice = "To see why: " out_word "/sim " (findings ? "explain " first : "run " chosen)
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
.PHONY: my-sim fuzz libfuzzer coverage remove-coverage
