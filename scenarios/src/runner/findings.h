/* SPDX-License-Identifier: MIT
 *
 * findings.h - the judgement of a run, as the value that views receive. judgement.h makes it.
 */
#ifndef FENCEPOST_SCENARIOS_FINDINGS_H
#define FENCEPOST_SCENARIOS_FINDINGS_H

#include "model/plan/severity.h"

struct run_finding {
    uint32_t rule;
    uint32_t violation; /* an index into the run's violations; NONE32: the finding has none */
    ns at;
    enum severity severity;
    uint32_t circumstances; /* the circumstances (severity.h) that have raised or excused the finding */
    bool is_failure;        /* views show it as a failure; otherwise as a warning */
};

struct judgement {
    enum severity severity; /* the worst of all */
    rule_set harms;         /* the rules whose findings are harm */
    rule_set damage;        /* the rules that broke and are about data or a requirement, also if they are excused */
    rule_set questions; /* those of RUN_QUESTIONS (judgement.h) that the run raises, and the file has not answered */
    uint32_t n;
    struct run_finding finding[RULES + 3]; /* the violations in their order, the result, an `always`, an error */
};

#endif
