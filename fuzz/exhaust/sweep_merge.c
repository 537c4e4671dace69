/* SPDX-License-Identifier: MIT
 *
 * sweep_merge.c - state caching for a whole subrange: finds the values whose current states were visited before.
 * sweep.h and sweep_part.h define the words.
 *
 * Each end gives a digest of its state without the times, and a list of those times. If the digests are equal, and each
 * time moves by equal steps from one end to the other, the states lie on a line (visited_ranges.h). The first time that
 * moves, divided by its slope, gives the place on the line. For example, two timers that go from (3, 13) to (8, 18) in
 * five steps are places 3 to 8 of the line (x, x + 10). If no time moves, the swept number no longer matters, and one
 * run stands for the subrange.
 *
 * Some rules are judged only at the end of a run, so the first run to visit a state must go on to its end. Hence a run
 * that cycles back to a state of its own is not merged.
 */
#include "fuzz/exhaust/sweep_part.h"

struct line {
    uint64_t key;
    int64_t place; /* of the least value */
    bool moves;
};

static int64_t floor_divided(int64_t a, int64_t b) { return a / b - (a % b != 0 && (a < 0) != (b < 0)); }

/* Adds to the line a time that goes from `first` to `last`, and sets *rest to its value at place 0. Returns false if
 * the time does not move by equal steps. */
static bool follow_time(struct line *l, ns first, ns last, int64_t steps, ns *rest)
{
    int64_t way = (int64_t)((uint64_t)last - (uint64_t)first), slope = way == 0 ? 0 : way / steps;
    if (slope * steps != way || way == INT64_MIN || (way != 0 && (first < -4 * NS_MAX || first > 4 * NS_MAX)))
        return false;
    if (slope != 0 && !l->moves)
        *l = (struct line){l->key, floor_divided(first, slope), true};
    *rest = (ns)((uint64_t)first - (uint64_t)slope * (uint64_t)l->place);
    l->key = hash_step(l->key, (uint64_t)slope);
    return true;
}

/* Adds all times of the two ends to the line. Returns false if the states lie on no line. */
static bool follow_words(struct line *l, const struct time_words *a, const struct time_words *b, int64_t steps)
{
    struct hasher h = {0, 0};
    if (a->n != b->n || a->n > a->max)
        return false;
    for (const struct time_word *x = a->row, *y = b->row; x < LIST_END(a); x++, y++) {
        if (x->value == y->value && x->value > x->least && x->value < x->most) { /* most times stand still */
            hash_word(&h, (uint64_t)x->value);
            continue;
        }
        ns first = x->value, last = y->value;
        if (x->least == y->least && first <= x->least && last <= x->least)
            first = last = x->least;
        else if (x->most == y->most && first >= x->most && last >= x->most)
            first = last = x->most;
        ns rest = first;
        if (first != last && !follow_time(l, first, last, steps, &rest))
            return false;
        hash_word(&h, (uint64_t)rest);
        l->key += first != last ? h.at : 0;
    }
    l->key = hash_mix(l->key + h.h);
    return true;
}

static ns time_of(const struct sim *s) { return sim_next_at(s) == NS_NEVER ? sim_now(s) : sim_next_at(s); }

/* Whether the subrange is back in a state of its own path, and no event from before that visit is still pending. */
static bool is_cycle(const struct sweeper *w, uint64_t key, ns at)
{
    for (const struct path_state *t = w->room->path; t != NULL && t < w->room->path + w->room->path_n; t++)
        if (t->key == key && t->at != at && !sim_waits_since(w->run->sim, t->sequence))
            return true;
    return false;
}

/* Pushes a new state on the path, unless a fault still lasts. Returns `seen`, except that a cycle gives SEEN_NO_ROOM
 * without stopping the sweep, so that the caller does not merge. */
static enum seen push_on_path(struct sweeper *w, enum seen seen, bool any_known, uint64_t key, ns at)
{
    struct sweep_room *room = w->room;
    if (seen == SEEN_NO_ROOM)
        w->stop = SWEEP_NO_ROOM;
    if (seen == SEEN_NO_ROOM || sim_fault_lasts(w->run->sim))
        return seen;
    if (any_known && is_cycle(w, key, at))
        return SEEN_NO_ROOM;
    if (seen == SEEN_NEW && LIST_ROOM(room->path, room->path_n, room->path_max))
        room->path[room->path_n++] = (struct path_state){key, at, sim_sequence(w->run->sim)};
    else if (seen == SEEN_NEW)
        w->stop = SWEEP_NO_MEMORY;
    return seen;
}

static enum merged merge_single(struct sweeper *w)
{
    struct sim *s = w->run->sim;
    if (!w->room->sweep->merges)
        return MERGED_NOT;
    uint64_t digest = sim_search_digest(s, NULL);
    enum seen seen = known_state(w->known, digest, 0, time_of(s));
    return push_on_path(w, seen, seen == SEEN_BEFORE, digest, time_of(s)) == SEEN_BEFORE ? MERGED_ALL : MERGED_NOT;
}

enum merged subrange_merge(struct sweeper *w, struct subrange *p, ns *least, ns *most)
{
    struct end *a = &w->room->end[0], *b = &w->room->end[1];
    int64_t margin[2];
    /* Times count from the next event. If the two ends differ in that, they lie on no line until they are split. */
    p->uneven = !p->single && !sim_same_next(a->run->sim, b->run->sim, margin);
    if (p->uneven)
        return MERGED_NOT;
    count_chores(w, 2 * subrange_ends(p));
    w->chores += subrange_ends(p) * (uint64_t)sim_backlog(w->run->sim);
    if (p->single)
        return merge_single(w);
    int64_t steps = subrange_steps(p);
    struct gauge *gauges[2] = {sim_gauge(a->run->sim, NULL), sim_gauge(b->run->sim, NULL)};
    a->words.n = b->words.n = 0;
    struct line l = {sim_search_digest(a->run->sim, &a->words), 0, false};
    bool even = sim_search_digest(b->run->sim, &b->words) == l.key && follow_words(&l, &a->words, &b->words, steps);
    p->uneven = !even;
    ns first = time_of(a->run->sim), last = time_of(b->run->sim), at = 0;
    enum time_left time_left = w->room->sweep->merges             ? w->known->time_left
                               : w->sp->c.sim.horizon == NS_NEVER ? LEFT_ENDLESS
                                                                  : LEFT_EXACT;
    if (even && !l.moves &&
        (time_left == LEFT_ENDLESS || first == last || (time_left == LEFT_ENOUGH && first < last))) {
        p->single = true;
        p->from = NULL;
        return merge_single(w);
    }
    sim_gauge(a->run->sim, gauges[0]);
    sim_gauge(b->run->sim, gauges[1]);
    uint64_t key = l.key;
    if (!even || p->nonlinear || !w->room->sweep->merges || !follow_time(&l, first, last, steps, &at))
        return MERGED_NOT;
    key = time_left == LEFT_ENDLESS ? key : l.key;
    struct places all = {l.place, l.place + steps}, new = all;
    enum seen seen = known_line(w->known, key, at, &new);
    bool any_known = seen == SEEN_BEFORE || new.first != all.first || new.last != all.last;
    seen = push_on_path(w, seen, any_known, key, at);
    if (seen != SEEN_NEW || !any_known)
        return seen == SEEN_BEFORE ? MERGED_ALL : MERGED_NOT;
    *least = p->least + (new.first - all.first) * p->step;
    *most = p->least + (new.last - all.first) * p->step;
    return MERGED_PART;
}
