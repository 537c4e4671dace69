/* SPDX-License-Identifier: MIT
 *
 * singles.c - see singles.h. This is a counting sort by rank that keeps only a part of its output.
 */
#include "fuzz/search/singles.h"

#include <stdlib.h>
#include <string.h>

#include "fuzz/schedules/sample.h"

/* One pass over the points of the calm run. */
struct pass {
    struct singles *singles;
    const struct space *sp;
    uint64_t next[SINGLES_RANKS]; /* the number that each rank gives out next */
    uint64_t missing;             /* rows of the page that are still empty */
    uint64_t after_event;         /* the event of the last `after` point */
};

/* Faults near the point come first, then those before an event, then long ones. Saved searches rely on this order,
 * also where `shorter` wraps around because another `may` line has taken some of the family. */
static uint32_t rank_of(bool near, bool after, uint32_t shorter)
{
    uint32_t bits = ((uint32_t)!near << 16) + ((uint32_t)after << 12) + shorter;
    return (bits >> 16 & 1) << 8 | (bits >> 12 & 1) << 7 | (bits & 127);
}

static void number_family(struct pass *pass, const struct family *f, const struct choice_point *p)
{
    const struct space *sp = pass->sp;
    struct singles *s = pass->singles;
    bool near = f->at_message || sample_concerns(sp, f, p), after = p->kind == CHOICE_AFTER;
    for (uint32_t i = f->first; i < f->first + f->n; i++) {
        uint32_t rank = i < sp->n_frozen ? rank_of(near, after, f->n - 1 - sp->offers[i].size)
                                         : SINGLES_RANKS - 2 - near;
        if (i >= sp->first_extra && i < sp->first_added) /* last, so that a saved search without them goes on to them */
            rank = SINGLES_RANKS - 1;
        uint64_t number = pass->next[rank]++;
        ns least, most = 0; /* a stretch takes the upper end of its range */
        if (kind_has(f->kind, KIND_TIMING))
            (void)space_sizes(sp, p, i, &least, &most);
        if (number < s->page_end && number >= s->page_start) {
            s->page[number - s->page_start] = (struct step){p->address, sp->own + i, 0, most};
            pass->missing--;
        }
    }
}

static struct strike number_point(void *context, const struct sim *sim, const struct choice_point *p, uint32_t at)
{
    struct pass *pass = context;
    const struct space *sp = pass->sp;
    (void)at;
    if (p->kind == CHOICE_AFTER) {
        if (pass->after_event == sim_steps(sim))
            return NO_STRIKE; /* a fault strikes when the event is over, so all its `after` points do the same */
        pass->after_event = sim_steps(sim);
    }
    for (uint32_t i = 0; i < sp->n_families && pass->missing > 0; i++)
        if (space_offers(sp, p, sp->families[i].first))
            number_family(pass, &sp->families[i], p);
    return NO_STRIKE;
}

static bool play_pass(struct pass *pass, struct player *p)
{
    uint64_t steps = p->steps_played; /* a pass is no schedule of the search */
    bool states = p->note_states;
    pass->sp = p->sp;
    pass->after_event = UINT64_MAX;
    p->note_states = false;
    p->draw = number_point;
    p->draw_context = pass;
    bool played = player_play(p, NULL);
    p->draw = NULL;
    p->draw_context = NULL;
    p->note_states = states;
    p->steps_played = steps;
    return played;
}

bool singles_count(struct singles *s, struct player *p)
{
    struct pass pass = {.singles = s, .missing = UINT64_MAX};
    *s = (struct singles){.page = malloc(SINGLES_PAGE * sizeof *s->page)};
    if (s->page == NULL || !play_pass(&pass, p))
        return false;
    for (uint32_t rank = 0; rank < SINGLES_RANKS; rank++) {
        s->rank_start[rank] = s->n;
        s->n += pass.next[rank];
    }
    return true;
}

bool singles_load(struct singles *s, struct player *p, uint64_t first, uint32_t n)
{
    ASSERT(n <= SINGLES_PAGE);
    if (first >= s->n || (first >= s->page_start && (first + n <= s->page_end || s->page_end == s->n)))
        return true;
    uint64_t size = 8 * first + 256 + n; /* most searches find something among the first */
    size = size < SINGLES_PAGE ? size : SINGLES_PAGE;
    s->page_start = first;
    s->page_end = s->n - first < size ? s->n : first + size;
    struct pass pass = {.singles = s, .missing = s->page_end - first};
    memcpy(pass.next, s->rank_start, sizeof pass.next);
    if (!play_pass(&pass, p)) {
        s->page_end = first;
        return false;
    }
    ASSERT(pass.missing == 0);
    return true;
}
