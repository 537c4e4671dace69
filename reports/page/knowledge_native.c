/* SPDX-License-Identifier: MIT
 *
 * knowledge_native.c - the rows of a node in C: the variables that it shows, and the line that it logged last.
 *
 * Unlike other variables, these are in the trace, as `shows` and `prints` events. A crash clears a row. knowledge.h
 * defines the rows.
 */
#include "reports/page/knowledge.h"

#include "reports/text/line.h"
#include "reports/text/node_words.h"
#include "reports/text/template.h"
#include "scenarios/src/analysis/quorum.h"
#include "scenarios/src/analysis/responsible.h"

enum { VARIABLES_SHOWN = 6 };

/* Adds the row of a variable, or of the logged lines if `variable` is NONE16. Returns false, and adds nothing, if
 * the row has no such event after time 0. */
static bool add_row(struct knowledge *k, const struct history *h, uint16_t client, name_id variable)
{
    const name_id node = node_of_client(h->plan, client), thread = doer_name(h->plan, client);
    struct known_row row = {.name = variable == NONE16 ? "logs" : line_name(h->plan->sim, variable),
                            .lane = history_name(h, node)->lane};
    bool changes = false;
    for (const struct record *r = h->records; r < h->records + h->n_records; r++) {
        struct text words = {0};
        if (r->actor == thread && r->verb == V_PRINTS && variable == NONE16)
            words = native_words(h->plan, r);
        else if (r->actor == thread && r->verb == V_SHOWS && r->object == variable)
            words = PHRASE("{value}", h->plan->sim, r);
        else if (r->actor != node || r->verb != V_CRASHES)
            continue;
        changes |= r->at > 0 && r->verb != V_CRASHES;
        const char *kept = text_to_arena(&words, &k->arena);
        known_add(&k->arena, &row, (struct known){.from = r->at, .to = h->run->end_ns, .words = kept, .brief = kept});
    }
    if (changes && row.lane != NONE16)
        *LIST_ADD(&k->arena, &k->rows) = row;
    return changes;
}

void knowledge_native(struct knowledge *k, const struct timeline *t)
{
    const struct native_plan *p = t->h.plan->native;
    for (uint32_t node = 0; p != NULL && node < p->n_nodes; node++) {
        for (uint32_t i = 0, rows = 0; i < p->code->n_variables && rows < VARIABLES_SHOWN; i++)
            if (add_row(k, &t->h, p->client[node], p->variable_name[i]))
                rows++;
        (void)add_row(k, &t->h, p->client[node], NONE16);
    }
}
