/* SPDX-License-Identifier: MIT
 *
 * reason_system.c - warns where the model may be safer than the real system that it stands for.
 *
 * There are two causes: a library protocol declares that it is simplified, or the run relies on a safeguard that the
 * real system lacks. reason.h defines the terms.
 */
#include "reports/text/template.h"
#include "reports/verdict/reason.h"

static void add_simplified(void *t, const char *protocol, const char *text)
{
    SAY(t, "  The model of {:shown} is simplified: {:shown}\n", protocol, text);
}

void reason_add_simplified(struct text *t, const struct scenario *s) { scenario_simplified(s, add_simplified, t); }

static bool has_real_system(const struct scenario *s, const struct compiled *c)
{
    return c->lacks != 0 || scenario_hash_protocols(s, 0) != 0;
}

/* Version 1 of the scenario language switches on safeguards that the real system lacks. This replays the case
 * without those that it did not ask for, and adds a note if a rule then breaks. */
void reason_note_lacking(struct reason *out, const struct scenario *s, const struct run *r)
{
    const struct compiled *c = r->c;
    const uint32_t given = unnamed_gates(c);
    if (given == 0 || !has_real_system(s, c) || out->n_notes == NOTES_MAX)
        return;
    const uint64_t most = 20 * r->events + 10000; /* without the safeguards, the run may never end */
    struct run *again = REPLAY(CASE_NAMED(s, c->name, .without = c->without | given, .put_back = c->put_back),
                               .end = ENDS_BY_EVENT(most), .reads.what = FOR_DIGEST, .no_memory = &out->failed);
    uint32_t broken = 0;
    while (again != NULL && broken < again->n_violations && !run_counts(again, broken))
        broken++;
    if (again != NULL && again->verdict == VERDICT_VIOLATES && broken < again->n_violations)
        out->note[out->n_notes++] = PHRASE("it violates {} unless you supply [{}|a safeguard], which language 1 takes "
                                           "for granted and the real system lacks",
                                           rule_of(&again->model, again->violation[broken].invariant)->name,
                                           reason_gate_names(s, out->gates & given));
    run_free(again);
}
