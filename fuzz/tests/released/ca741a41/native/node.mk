# Builds and tests a node in C or C++. For other files: make NODE='a.c b.c' SCENARIO=mine.fence
#
#   make fuzz        searches on all cores, and writes a finding to found.fence
#   make coverage    names the lines that only faults reach, and those that nothing reached. It needs lcov
#   make libfuzzer   searches with libFuzzer, which the coverage of your code guides. It needs clang
NODE ?= election.c
SCENARIO ?= election.fence
CFLAGS ?= -O2 -g
RUNS ?= 20000
OUT ?= coverage
FENCEPOST_FLAGS ?= $(shell pkg-config --cflags --libs fencepost)
SOURCES = $(NODE) $(FENCEPOST_FLAGS) $(LDLIBS) $(if $(filter %.cpp %.cc %.cxx,$(NODE)),-lstdc++ -lm)
GCOV ?= $(if $(findstring clang,$(shell $(CC) --version)),$(shell $(CC) -print-prog-name=llvm-cov) gcov,gcov)
LCOV = lcov -q -c -d $(OUT)/counts --exclude '/usr/*' --gcov-tool $(abspath $(OUT))/counts/gcov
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

# Status 1 is a finding. The search goes on past it. The two -u flags let a node that dies write its counts.
coverage:
	@mkdir -p $(OUT)/counts && rm -rf $(OUT)/counts/*.gc* $(OUT)/counts/*.o $(OUT)/findings
	@printf '#!/bin/sh\nexec $(GCOV) "$$@"\n' >$(OUT)/counts/gcov && chmod +x $(OUT)/counts/gcov
	for file in $(NODE); do $(CC) $(CFLAGS) -O0 --coverage $(filter -I%,$(FENCEPOST_FLAGS)) -c $$file -o $(OUT)/counts/$$(echo $$file | tr /. __).o || exit; done
	$(CC) $(CFLAGS) --coverage $(if $(filter Linux,$(shell uname)),-u __gcov_dump -u __gcov_reset) $(OUT)/counts/*.o $(filter-out $(NODE),$(SOURCES)) -o $(OUT)/counts/sim
	@$(OUT)/counts/sim run $(CHOSEN) >/dev/null || [ $$? -eq 1 ]
	@$(LCOV) -t run -o $(OUT)/run.info && rm $(OUT)/counts/*.gcda
	@$(OUT)/counts/sim fuzz $(CHOSEN) -j 1 -n $(RUNS) --keep-going --state $(OUT)/findings || [ $$? -eq 1 ]
	@$(LCOV) -t fuzz -o $(OUT)/fuzz.info
	@genhtml -q --show-details -o $(OUT) $(OUT)/run.info $(OUT)/fuzz.info
	@awk -F '[:,]' '/^SF:/ { file = substr($$0, 4) } \
	    /^DA:/ && NR == FNR { ran[file, $$2] = $$3 > 0 } \
	    /^DA:/ && NR > FNR && !ran[file, $$2] { print file ":" $$2 ": " ($$3 > 0 ? "only faults reach" : "nothing reached") " this line" }' \
	    $(OUT)/run.info $(OUT)/fuzz.info | tee $(OUT)/lines.txt
	@echo "Open $(OUT)/index.html"

# NODE may name other files than last time, so my-sim is always built anew.
.PHONY: my-sim fuzz libfuzzer coverage
