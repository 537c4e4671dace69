/* SPDX-License-Identifier: MIT
 *
 * broadcast_words.c - see broadcast_words.h.
 *
 * We walk back from the first unsent message to the start of the broadcast, and then list the receivers of the messages
 * that did go out. The template syntax of SAY() and PHRASE() is in reports/text/template.h.
 */
#include "reports/verdict/broadcast_words.h"

#include "reports/text/template.h"

struct text broadcast_words(const struct run *r, const struct record *stop, bool in_past)
{
    uint32_t n, reached = 0;
    const struct record *first = sim_trace(r->sim, &n), *unsent = first_unsent(r, stop), *e = unsent;
    struct text names = {0};
    name_id last = NONE16;
    if (unsent == NULL)
        return names;
    while (e > first && e[-1].at == stop->at &&
           (e[-1].actor != unsent->actor || e[-1].line == unsent->line || verb_table[e[-1].verb].flags & VERB_NOTE))
        e--;
    for (; e < stop; e++) {
        if (!is_of_broadcast(e, unsent) || broadcast_stop_after(r, e) == stop)
            continue;
        if (reached++ > 0)
            SAY(&names, "[?, ]{:name}", reached > 2, &r->c->sim, last);
        last = e->object;
    }
    const char *reaches = in_past ? "had reached" : stop->verb == V_CRASHES ? "reaches" : "has reached";
    return PHRASE(" during its broadcast, which {} only [{} and ]{:name}", reaches, names, &r->c->sim, last);
}
