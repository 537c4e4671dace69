/* SPDX-License-Identifier: MIT
 *
 * gates.c - see gates.h.
 *
 * The table is filled in from the results known so far, and missing trials are started on the way. This is repeated
 * whenever a trial ends, until none is missing. So the order in which they end changes nothing.
 */
#include "fuzz/safeguards/gates.h"

#include <stdlib.h>
#include <string.h>

#include "fuzz/safeguards/trials.h"
#include "fuzz/workers/interrupt.h"

struct looker {
    const struct gates_options *o;
    struct gates *out; /* the caller's table; `ahead` until this case is asked for */
    struct gates ahead;
    struct trials trials;
    enum trial_kind next_whole; /* TRIAL_SAMPLE: both searches with every gate in place are done */
    uint64_t gone;              /* out->fallen, as bits */
    /* of one pass over the table */
    const char *at; /* for tick() */
    bool waits;     /* a result is missing */
    bool fell; /* something that a gate was blamed for falls with every gate in place, too: the table begins anew */
};

/* --- which could matter -------------------------------------------------------------------------------- */

uint32_t gates_of(const struct compiled *c)
{
    uint32_t bits = 0;
    for (uint32_t gate = 0; gate < GATES + c->own_gates.n; gate++)
        if (gate_exists(&c->own_gates, gate) &&
            !((c->model.off_for_some | c->idle | c->gates_of_no_server) >> gate & 1))
            bits |= UINT32_C(1) << gate;
    return bits;
}

/* --- one search ------------------------------------------------------------------------------------------ */

/* NULL: it is not known yet. */
static const struct trial_result *result_of(struct looker *k, struct trial t)
{
    t.gone = k->gone;
    const struct trial_result *r = trials_result(&k->trials, &t);
    if (r == NULL && !k->out->stopped && trials_can_start(&k->trials, &t)) {
        k->out->searches = k->trials.n_done;
        bool ticks = k->o->tick != NULL && k->out != &k->ahead;
        k->out->stopped = interrupted() || (ticks && !k->o->tick(k->o->context, k->at));
        if (!k->out->stopped)
            trials_start(&k->trials, &t);
        r = trials_result(&k->trials, &t);
    }
    k->waits |= r == NULL;
    return r;
}

static void take_fallen(struct looker *k, const struct trial_result *r)
{
    for (uint32_t i = 0; i < r->n_fallen; i++) {
        ASSERT(!(k->gone & standing_bit(r->fallen[i])));
        k->gone |= standing_bit(r->fallen[i]);
        k->out->fallen[k->out->n_fallen++] = r->fallen[i];
    }
}

static void note_bound(struct looker *k, struct space_bounds bounds, uint32_t at_most)
{
    k->out->bounds = bounds;
    k->out->faults = k->o->faults < at_most ? k->o->faults : at_most;
}

/* Samples, and then exhausts. Returns the result that decides, or NULL. */
static const struct trial_result *look(struct looker *k, uint32_t without, bool brief, struct looked_at *out)
{
    if (k->fell)
        return NULL;
    const struct trial_result *r = result_of(
        k, (struct trial){.kind = TRIAL_SAMPLE, .without = without, .seed = k->o->seed});
    if (r != NULL && r->what == LOOKED_SAMPLES)
        r = result_of(k, (struct trial){.kind = TRIAL_EXHAUST, .without = without, .brief = brief});
    if (r == NULL)
        return NULL;
    if (r->bounds.horizon > 0)
        note_bound(k, r->bounds, r->at_most);
    if (r->n_fallen > 0) {
        k->fell = true;
        if (!k->waits) /* or an earlier search may make another rule fall first */
            take_fallen(k, r);
        return NULL;
    }
    *out = (struct looked_at){.what = r->what, .culprit = r->culprit, .invariant = r->invariant};
    if (r->what == LOOKED_FOUND && r->trial.kind == TRIAL_EXHAUST) {
        out->faults = r->faults;
        out->minimal = true;
        out->median = k->o->schedules;
        out->missed = k->o->seeds;
    }
    return r;
}

static void put_shrunk(struct looker *k, uint32_t without, const struct trial_result *found, struct looked_at *out)
{
    const struct trial_result *r = result_of(k,
                                             (struct trial){.kind = TRIAL_SHRINK, .without = without, .from = found});
    if (r == NULL)
        r = found;
    out->culprit = r->culprit;
    out->invariant = r->invariant;
    out->faults = r->faults;
    out->minimal = r->minimal;
    out->length = r->length;
    out->text = r->text == NULL ? NULL : strdup(r->text);
    k->trials.no_memory |= r->text != NULL && out->text == NULL;
}

static int by_size(const void *x, const void *y)
{
    uint64_t a = *(const uint64_t *)x, b = *(const uint64_t *)y;
    return a < b ? -1 : a > b;
}

/* One race of all seeds can stop at the median. Small groups keep more processes busy. */
#define SEEDS_IN_GROUP 5

/* The median of the seeds that are known. The first one is. */
static void find_median(struct looker *k, const struct trial_result *first, struct gate_row *row, bool one_race)
{
    struct looked_at *out = &row->alone;
    uint64_t after[GATES_SEEDS] = {first->after};
    uint32_t n = 1, seeds = k->o->seeds < GATES_SEEDS ? k->o->seeds : GATES_SEEDS;
    struct trial t = {.kind = TRIAL_SEEDS, .without = UINT32_C(1) << row->gate};
    survival_begin(&out->survival, k->o->schedules);
    survival_add(&out->survival, first->after);
    for (uint32_t from = 1; from < seeds; from += t.seeds) {
        t.seed = k->o->seed + from;
        t.seeds = (uint16_t)(one_race || seeds - from < SEEDS_IN_GROUP ? seeds - from : SEEDS_IN_GROUP);
        t.enough = k->o->table_only ? (uint16_t)(seeds / 2 + 1) : t.seeds;
        const struct trial_result *r = result_of(k, t);
        for (uint32_t i = 0; r != NULL && i < t.seeds; i++) {
            bool found = r->found_after[i] > 0;
            after[n++] = found ? r->found_after[i] : k->o->schedules;
            out->missed += !found;
            survival_add(&out->survival, found ? r->found_after[i] : SURVIVAL_CENSORED);
        }
    }
    qsort(after, n, sizeof *after, by_size);
    out->median = after[n / 2];
}

/* --- the table ------------------------------------------------------------------------------------------------ */

static bool breaks(const struct looked_at *l) { return l->what == LOOKED_FOUND || l->what == LOOKED_CALM; }

static bool stands(const struct looked_at *l) { return l->what != LOOKED_NOT && !breaks(l); }

static void look_whole(struct looker *k)
{
    k->at = "every safeguard on";
    while (k->trials.of.whole != NULL && k->next_whole != TRIAL_SAMPLE) {
        const struct trial_result *r = result_of(k, (struct trial){.kind = k->next_whole});
        if (r == NULL)
            return;
        take_fallen(k, r);
        k->next_whole = k->next_whole == TRIAL_SAMPLE_WHOLE ? TRIAL_EXHAUST_WHOLE : TRIAL_SAMPLE;
    }
}

/* Returns what a sample found, or NULL. */
static const struct trial_result *look_alone(struct looker *k, struct gate_row *row)
{
    uint32_t bit = UINT32_C(1) << row->gate;
    k->at = gate_name(&k->out->own, row->gate);
    const struct trial_result *r = look(k, bit, false, &row->alone);
    k->out->n_known += r != NULL && !k->waits;
    return r != NULL && r->what == LOOKED_FOUND && r->trial.kind == TRIAL_SAMPLE ? r : NULL;
}

/* Pairs of those whose absence alone does not show. */
static void look_pairs(struct looker *k)
{
    struct gates *g = k->out;
    k->at = "pairs";
    for (uint32_t i = 0; i < g->n; i++)
        for (uint32_t j = i + 1; j < g->n; j++) {
            struct gate_row *a = &g->row[i], *b = &g->row[j];
            struct looked_at pair = {0};
            if (stands(&a->alone) && stands(&b->alone))
                (void)look(k, UINT32_C(1) << a->gate | UINT32_C(1) << b->gate, true, &pair);
            if (!breaks(&pair))
                continue;
            a->covered |= UINT32_C(1) << b->gate;
            b->covered |= UINT32_C(1) << a->gate;
            a->pair_breaks = a->pair_breaks != NULL ? a->pair_breaks : pair.invariant;
            b->pair_breaks = b->pair_breaks != NULL ? b->pair_breaks : pair.invariant;
        }
}

static void look_only(struct looker *k)
{
    struct gates *g = k->out;
    uint32_t all = 0;
    for (uint32_t i = 0; i < g->n; i++) {
        if (g->row[i].alone.what == LOOKED_NOT)
            return;
        if (g->row[i].alone.what != LOOKED_IMPOSSIBLE)
            all |= UINT32_C(1) << g->row[i].gate;
    }
    k->at = "which is enough";
    (void)look(k, all, false, &g->none);
    for (uint32_t i = 0; i < g->n; i++)
        if (all >> g->row[i].gate & 1)
            (void)look(k, all & ~(UINT32_C(1) << g->row[i].gate), false, &g->row[i].only);
}

static void clear_rows(struct gates *g)
{
    g->n_known = 0;
    g->none = (struct looked_at){0};
    for (uint32_t i = 0; i < g->n; i++) {
        free(g->row[i].alone.text);
        g->row[i] = (struct gate_row){.gate = g->row[i].gate};
    }
}

/* What was hard to find takes longest, so it begins first. */
static void work_out_findings(struct looker *k, const struct trial_result *const *found)
{
    uint32_t order[GATES_MAX], n = 0;
    for (uint32_t i = 0; i < k->out->n; i++) {
        if (found[i] == NULL)
            continue;
        uint32_t at = n++;
        for (; at > 0 && found[order[at - 1]]->after < found[i]->after; at--)
            order[at] = order[at - 1];
        order[at] = i;
    }
    for (uint32_t i = 0; i < n; i++) {
        struct gate_row *row = &k->out->row[order[i]];
        k->at = gate_name(&k->out->own, row->gate);
        put_shrunk(k, UINT32_C(1) << row->gate, found[order[i]], &row->alone);
        find_median(k, found[order[i]], row, k->o->table_only && n >= k->o->workers);
    }
}

/* Shrinking and medians come last, because a rule that falls makes them useless. */
static void look_all(struct looker *k)
{
    struct gates *g = k->out;
    const struct trial_result *found[GATES_MAX] = {0};
    k->fell = k->waits = false;
    clear_rows(g);
    look_whole(k);
    for (uint32_t i = 0; i < g->n; i++)
        found[i] = look_alone(k, &g->row[i]);
    if (k->o->pairs) {
        look_pairs(k);
        look_only(k);
    }
    if (!k->fell || g->stopped)
        work_out_findings(k, found);
}

/* Starts the trials that it can. True: the table has to wait for some. */
static bool fill_table(struct looker *k)
{
    do {
        k->out->stopped |= interrupted();
        look_all(k);
    } while (k->fell && !k->waits && !k->trials.no_memory);
    return k->waits && !k->out->stopped && !k->trials.no_memory;
}

static void list_gates(struct gates *g, const struct compiled *c)
{
    uint32_t of = gates_of(c);
    g->own = c->own_gates;
    for (uint32_t gate = 0; gate < GATES; gate++)
        g->idle |= (uint32_t)gate_exists(&c->own_gates, gate) << gate & c->idle & ~c->model.off_for_some;
    for (uint32_t gate = 0; gate < GATES_MAX; gate++)
        if (of >> gate & 1)
            g->row[g->n++].gate = gate;
}

/* --- case after case ------------------------------------------------------------------------------------------ */

#define CASES_OPEN 8

struct gates_queue {
    const struct scenario *s;
    const struct gates_options *o;
    const bool *which;
    uint32_t n_which;
    struct looker *open[CASES_OPEN]; /* by case, modulo CASES_OPEN */
    struct pool pool;
};

static void close_case(struct looker **place)
{
    struct looker *k = *place;
    if (k == NULL)
        return;
    trials_free(&k->trials);
    space_free(k->trials.of.whole);
    gates_free(&k->ahead);
    free(k);
    *place = NULL;
}

static bool begin_case(struct looker *k)
{
    struct trial_case *of = &k->trials.of;
    struct diags diags = {0};
    const struct compiled *c = scenario_compile(of->s, of->index, 0, 0, &diags);
    if (c == NULL)
        return false;
    list_gates(k->out, c);
    compiled_free(c);
    if (space_new(of->s, of->index, 0, 0, k->o->signs, &diags, &of->whole) == SPACE_NO_MEMORY)
        return false;
    if (of->whole != NULL) {
        note_bound(k, of->whole->bounds, of->whole->at_most);
        k->trials.asked = trial_asked(of->s, of->whole);
    }
    return true;
}

/* NULL: no memory. */
static struct looker *open_case(struct gates_queue *q, uint32_t index)
{
    struct looker **place = &q->open[index % CASES_OPEN];
    if (*place != NULL && (*place)->trials.of.index == index)
        return *place;
    close_case(place);
    struct looker *k = *place = calloc(1, sizeof *k);
    if (k == NULL)
        return NULL;
    k->o = q->o;
    k->out = &k->ahead;
    k->trials = (struct trials){.of = {q->s, index, q->o, NULL}, .pool = &q->pool};
    k->next_whole = TRIAL_SAMPLE_WHOLE;
    if (!begin_case(k))
        close_case(place);
    return *place;
}

static void work_ahead(struct gates_queue *q, const struct trials *waiting)
{
    uint32_t first = waiting->of.index;
    for (uint32_t i = first + 1; i < first + CASES_OPEN && i < q->n_which && trials_have_room(waiting); i++) {
        struct looker *k = q->which[i] ? open_case(q, i) : NULL;
        if (k != NULL)
            (void)fill_table(k);
    }
}

struct gates_queue *gates_queue_new(const struct scenario *s, const bool *which, uint32_t n,
                                    const struct gates_options *o)
{
    struct gates_queue *q = malloc(sizeof *q);
    if (q != NULL)
        *q = (struct gates_queue){.s = s, .o = o, .which = which, .n_which = n};
    return q;
}

bool gates_queue_look(struct gates_queue *q, uint32_t case_index, struct gates *out)
{
    ASSERT(q->o->workers > 0);
    struct looker *k = open_case(q, case_index);
    memset(out, 0, sizeof *out);
    if (k == NULL)
        return false;
    clear_rows(&k->ahead); /* so that both tables own no text */
    *out = k->ahead;
    k->out = out;
    while (fill_table(k)) {
        work_ahead(q, &k->trials);
        trials_wait(&q->pool);
    }
    out->searches = k->trials.n_done;
    bool good = !k->trials.no_memory;
    close_case(&q->open[case_index % CASES_OPEN]);
    return good;
}

void gates_queue_free(struct gates_queue *q)
{
    for (uint32_t i = 0; q != NULL && i < CASES_OPEN; i++)
        close_case(&q->open[i]);
    free(q);
}

bool gates_look(const struct scenario *s, uint32_t case_index, const struct gates_options *o, struct gates *out)
{
    struct gates_queue q = {.s = s, .o = o};
    return gates_queue_look(&q, case_index, out);
}

void gates_free(struct gates *g)
{
    clear_rows(g);
    memset(g, 0, sizeof *g);
}
