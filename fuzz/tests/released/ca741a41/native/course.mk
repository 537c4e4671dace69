# make grade                  searches each stage, and prints a line for it
# make grade STAGES=crashes   one stage
# make coverage CASE=crashes  lcov's pages of your source
NODE ?= server.c
SCENARIO ?= stages.fence
STAGES ?= pauses messages crashes clocks replicas
SCHEDULES ?= 20000
CFLAGS ?= -O2 -g -Wall
SEARCH = ./my-sim fuzz $(SCENARIO) --case $$stage --seed 1 -o found/$$stage.fence

# The seed and the work are fixed, so the same code always gets the same grade.
# With --strict, runs go on long after their faults, which shows whether work gets done.
grade: my-sim
	@mkdir -p found; failed=0; for stage in $(STAGES); do \
	    rm -f found/$$stage.fence; \
	    if $(SEARCH) -n $(SCHEDULES) >found/$$stage.txt 2>&1 && $(SEARCH) -n 200 --strict >>found/$$stage.txt 2>&1; then \
	        printf 'pass  %s\n' $$stage; continue; \
	    fi; \
	    failed=1; finding=found/$$stage.fence; [ -f $$finding ] || finding="--case $$stage $(SCENARIO)"; \
	    printf 'FAIL  %-9s %s\n      ./my-sim explain %s\n' $$stage \
	        "$$(sed -n "s/no harm seen; //; s/.*case $$stage:* //p; s/^fencepost: //p; /: error: /p" found/$$stage.txt | tail -n 1)" "$$finding"; \
	done; exit $$failed

include node.mk
.PHONY: grade
