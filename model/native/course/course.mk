# make grade                  grades each stage with grade.sh, and says why it fails
# make grade STAGES=crashes   one stage
# make coverage CASE=crashes  lcov's pages of your source
NODE ?= server.c
SCENARIO ?= stages.fence
STAGES ?= pauses messages crashes clocks replicas
SCHEDULES ?= 20000
LONG_SCHEDULES ?= 500
CFLAGS ?= -O2 -g -Wall
# These runs outlast the deadlines, and go on long after their faults. That shows whether work gets done.
LONG = $(if $(shell grep '^param length' $(SCENARIO_FILES)),--set length=6s)

# The seed and the work are fixed, so the same code always gets the same grade.
grade: my-sim
	@mkdir -p found; failed=; for stage in $(STAGES); do \
	    for file in found/$$stage.txt found/$$stage.err found/$$stage.fence; do \
	        $(call may_replace,$$file,{ [ -f found/$$stage.txt ] && [ -f found/$$stage.err ]; }); done; \
	    rm -f found/$$stage.txt found/$$stage.err found/$$stage.fence; \
	    n=$(SCHEDULES); [ $$stage != replicas ] || n=$$((2 * n)); \
	    FAILED=$$failed sh grade.sh $$stage $$n $(LONG_SCHEDULES) $(call quoted,$(LONG)) $(SCENARIO_FILES) || failed="$$failed $$stage"; \
	    [ $$stage != replicas ] || ./my-sim trace $(SCENARIO_FILES) --case replicas 2>&1 | grep -q ' takes-lead' || \
	        echo "note  No replica called fencepost_lead, so elections were not judged."; \
	done; [ -z "$$failed" ] || { echo "Stages that fail:$$failed"; false; }

include node.mk
.PHONY: grade
