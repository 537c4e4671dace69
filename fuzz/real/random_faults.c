/* SPDX-License-Identifier: MIT
 *
 * random_faults.c - draws, mutates and shrinks schedules for real programs.
 */
#include "fuzz/real/random_faults.h"

#include <stdlib.h>
#include <string.h>

enum { CORPUS_MAX = 64, PARENT_MOMENTS = 48, COVERAGE_SLOTS = 1 << 14, AHEAD_MAX = 128, DRAWS = 1000 };
enum { RUNS_FOR_WORSE = 24 };           /* after a finding, so many more look for one that breaks more rules */
#define QUICK_RESTART (300 * NS_PER_MS) /* the node has forgotten its promises, and its peers have noticed nothing */

static const ns lengths_in_ms[] = {100, 300, 1000, 2000, 3000, 5000, 8000, 12000, 20000, 30000, 45000, 60000, 90000};
enum { LENGTHS = sizeof lengths_in_ms / sizeof *lengths_in_ms };

struct moment {
    ns at;
    uint32_t node, primaries;
};

struct parent {
    struct draft draft;
    struct moment moment[PARENT_MOMENTS];
    uint32_t n_moments;
};

struct search {
    struct real_fuzz *fuzz;
    const struct real_plan *plan;
    uint64_t random;
    struct point *points;
    uint32_t n_points;
    uint32_t first_primaries;
    struct parent corpus[CORPUS_MAX];
    struct parent nearest; /* the fewest faults that reused a term, which is close to harm; n_moments 0: none */
    uint32_t n_corpus;
    uint64_t covered[COVERAGE_SLOTS];
    struct draft ahead[AHEAD_MAX], found;
};

static uint32_t below(struct search *s, uint64_t n)
{
    return (uint32_t)(split_mix(s->random += UINT64_C(0x9E3779B97F4A7C15)) % n);
}

static uint32_t one_of(struct search *s, uint32_t nodes)
{
    for (uint32_t skip = below(s, (uint64_t)__builtin_popcount(nodes)); skip > 0; skip--)
        nodes &= nodes - 1;
    return lowest_bit(nodes);
}

static uint32_t harms_of(const struct trial *t)
{
    uint32_t harms = 0;
    for (uint32_t i = 0; t != NULL && i < t->verdict.n_violations; i++)
        harms |= 1U << trial_broken(t, i)->harm;
    return harms;
}

/* --- coverage ------------------------------------------------------------------------------------------------ */

/* A table of hashes without chains: a collision only makes something count as new twice. */
static bool is_new(uint64_t *table, size_t slots, uint64_t hash)
{
    uint64_t before = table[hash % slots];
    table[hash % slots] = hash;
    return before != hash;
}

/* A log line begins with a time and has ids in it, so only its words without digits count. */
static uint64_t kind_of(const struct trial *t, const struct real_event *e)
{
    uint64_t kind = e->kind;
    if (e->kind == REAL_SENDS)
        return request_shape(t->run, e);
    for (const char *word = real_text(t->run, e); *word != '\0' && e->kind == REAL_PRINTS; word += strspn(word, " ")) {
        size_t n = strcspn(word, " ");
        kind = strcspn(word, " 0123456789") == n ? hash_step(kind, hash_bytes(word, n)) : kind;
        word += n;
    }
    return split_mix(kind + 1);
}

static void add_moment(struct search *s, struct parent *p, struct moment m, uint32_t *seen)
{
    uint32_t place = ++*seen <= PARENT_MOMENTS ? p->n_moments++ : below(s, *seen); /* reservoir sampling */
    if (place < PARENT_MOMENTS)
        p->moment[place] = m;
}

/* The node that has last said that it leads or holds. Faults aim at it as they do at a primary. */
struct leader {
    uint32_t nodes;
    int64_t next_term;
    bool has_reused_term; /* no harm if it was the same node, but only one fault away from it */
};

static bool follow_leader(struct leader *l, const struct trial *t, const struct real_event *e)
{
    const char *key;
    const enum real_meaning meaning = real_meaning_of(t->plan, t->run, e, &key);
    if (meaning != MEANS_LEADING && (meaning != MEANS_HOLDING || l->nodes == 1U << e->node))
        return false;
    l->nodes = 1U << e->node;
    if (meaning == MEANS_LEADING && real_term_of(key) < INT64_MAX) {
        l->has_reused_term |= real_term_of(key) < l->next_term;
        l->next_term = real_term_of(key) + 1;
    }
    return true;
}

/* Records a run's coverage, and adds it to the corpus if some is new. Returns whether a primary changed after a
 * fault. */
static bool learn(struct search *s, const struct trial *t, const struct draft *d)
{
    uint64_t in_run[1024] = {0}, history = 0;
    struct parent p = {.draft = *d};
    struct roles roles = {0};
    struct leader leader = {0};
    uint32_t seen = 0;
    bool is_faulty = false, covers_more = false, has_failover = false;
    for (const struct real_event *e = t->run->events; e < t->run->events + t->run->n_events && e->at < t->run->end;
         e++) {
        bool is_role = e->kind == REAL_PROMOTED || e->kind == REAL_DEMOTED || follow_leader(&leader, t, e);
        roles_follow(&roles, e);
        is_faulty |= e->kind == REAL_FAULT_BEGINS;
        has_failover |= is_faulty && e->kind == REAL_PROMOTED;
        history = is_role ? hash_step(history, (uint64_t)e->kind << 8 | e->node) : history;
        if (e->kind > REAL_FILE || (e->kind == REAL_SENDS && (e->is_reply || e->protocol == PROTOCOL_OTHER)))
            continue;
        uint64_t kind = is_role ? history : kind_of(t, e);
        covers_more |= is_new(s->covered, COVERAGE_SLOTS, kind);
        for (int copies = is_role ? 4 : is_new(in_run, 1024, kind); copies > 0 && is_faulty; copies--)
            add_moment(s, &p, (struct moment){e->at, e->node, roles.primaries | leader.nodes}, &seen);
    }
    if (d->n == 0)
        s->first_primaries = roles.primaries | leader.nodes;
    if (leader.has_reused_term && p.n_moments > 0 && (s->nearest.n_moments == 0 || d->n < s->nearest.draft.n))
        s->nearest = p;
    if (covers_more && p.n_moments > 0)
        s->corpus[s->n_corpus < CORPUS_MAX ? s->n_corpus++ : below(s, CORPUS_MAX)] = p;
    return has_failover;
}

/* --- drawing ------------------------------------------------------------------------------------------------- */

/* Short faults seldom outlast a timeout, and shrinking will shorten a long one. */
static ns draw_length(struct search *s, ns longest)
{
    uint32_t a = below(s, LENGTHS), b = below(s, LENGTHS);
    ns length = lengths_in_ms[a > b ? a : b] * NS_PER_MS;
    return length > longest || below(s, 4) == 0 ? longest : length;
}

/* Nodes that share a machine crash together, and then none of them remembers what it has not saved. */
static void add_crashes(struct search *s, struct draft_fault *f)
{
    const uint32_t services = s->fuzz->fault_free->run->unfinished;
    for (uint32_t rest = (f->nodes & services) != 0 ? services : 0; rest != 0; rest &= rest - 1) {
        ns longest = f->length;
        if (real_may(s->plan, REAL_CRASH, f->scope, lowest_bit(rest), &longest) && longest >= f->length)
            f->nodes |= 1U << lowest_bit(rest);
    }
}

static void draw_scope(struct search *s, struct draft_fault *f, uint32_t victim)
{
    const struct real_run *run = s->fuzz->fault_free->run;
    uint32_t seen = 0;
    for (const struct real_process *p = run->process; p < run->process + run->n_processes; p++)
        if (p->node == victim && below(s, ++seen) == 0)
            f->process = p;
    if (f->process != NULL && below(s, 2) == 0)
        f->scope = SCOPE_PROCESS;
    else if (f->action == REAL_CRASH && below(s, 5) == 0)
        f->scope = SCOPE_MACHINE;
}

/* Draws what the fault does, and to whom. Returns false if that would have no effect, or the `may` lines forbid it. */
static bool draw_action(struct search *s, struct draft_fault *f, struct moment m)
{
    static const enum real_action actions[] = {REAL_PAUSE, REAL_PAUSE, REAL_CRASH, REAL_CRASH,
                                               REAL_CUT,   REAL_CUT,   REAL_CUT,   REAL_DROP};
    static const enum real_action rarer[] = {REAL_DEPLOY, REAL_FAILOVER, REAL_JUMP};
    const uint32_t workers = real_workers(s->plan), all = workers | s->plan->servers;
    bool hits_primary = m.primaries != 0 && below(s, 2) == 0;
    uint32_t victim = hits_primary ? one_of(s, m.primaries) : m.node != NONE32 && below(s, 2) ? m.node : one_of(s, all);
    f->action = hits_primary && below(s, 3) == 0 ? REAL_CUT : actions[below(s, sizeof actions / sizeof *actions)];
    if (below(s, 8) == 0)
        f->action = rarer[below(s, sizeof rarer / sizeof *rarer)];
    if (f->point != NULL && f->point->is_datagram && !f->is_after && below(s, 4) == 0) {
        f->action = REAL_DELAY;
        victim = f->point->node;
    }
    f->nodes = 1U << victim;
    if (f->action == REAL_DELAY) {
        f->others = all & ~f->nodes;
        return real_may(s->plan, f->action, SCOPE_NODE, victim, &f->length);
    }
    if (f->action == REAL_DEPLOY || f->action == REAL_FAILOVER)
        return can_be_planned(s->fuzz->fault_free, f->action, victim) &&
               real_may(s->plan, f->action, SCOPE_NODE, victim, &f->length);
    if (f->action <= REAL_CRASH)
        draw_scope(s, f, victim);
    ns longest = f->action == REAL_JUMP ? USUAL_STEP : LONGEST_FAULT;
    if (f->action == REAL_CUT) { /* a primary in a minority does harm only if a client is on its side */
        f->nodes |= hits_primary && s->plan->node[victim].is_server && below(s, 4) > 0
                        ? 1U << one_of(s, workers) | (below(s, workers + 1) & workers)
                        : 0;
        f->nodes |= below(s, 4) == 0 ? 1U << one_of(s, all) : 0;
    }
    f->others = all & ~f->nodes;
    if (f->others != 0 && (f->action == REAL_DROP || (f->nodes == 1U << victim && below(s, 3) == 0)))
        f->others = 1U << one_of(s, f->others);
    if (!real_may(s->plan, f->action, f->scope, victim, &longest) ||
        ((f->action == REAL_CUT || f->action == REAL_DROP) && f->others == 0))
        return false;
    if (f->action == REAL_CRASH && longest > QUICK_RESTART && below(s, 2) == 0)
        longest = QUICK_RESTART;
    f->length = f->action == REAL_DROP ? 0 : draw_length(s, longest);
    if (f->action == REAL_CRASH && f->scope != SCOPE_PROCESS && below(s, 3) == 0)
        add_crashes(s, f);
    if (f->action == REAL_JUMP && below(s, 2) == 0)
        f->length = -f->length;
    return true;
}

static bool draw_fault(struct search *s, struct draft *d, const struct parent *p)
{
    static const ns offsets[] = {0, NS_PER_MS, 5 * NS_PER_MS, 100 * NS_PER_MS};
    const ns first = s->plan->nodes_start, tenth = NS_PER_S / 10, span = s->fuzz->fault_free->run->end - first;
    struct draft_fault f = {0};
    struct moment m = {0, NONE32, s->first_primaries};
    if (p != NULL) {
        m = p->moment[below(s, p->n_moments)];
        f.at = m.at / NS_PER_MS * NS_PER_MS + offsets[below(s, sizeof offsets / sizeof *offsets)];
    } else if (s->n_points > 0 && below(s, 2) == 0) {
        f.point = &s->points[below(s, 1 + (uint64_t)below(s, s->n_points))];
        f.is_after = below(s, 2);
        m.node = f.point->node;
    } else {
        f.at = first + tenth * below(s, 1 + (uint64_t)below(s, (uint64_t)(span / tenth) + 1));
    }
    if (!draw_action(s, &f, m))
        return false;
    /* If all nodes could stay down, every job could be lost. */
    bool stays = f.action == REAL_CRASH && stays_down(s->fuzz->fault_free, lowest_bit(f.nodes));
    for (uint32_t i = 0; i < d->n; i++)
        if (stays && d->fault[i].action == REAL_CRASH && d->fault[i].length == 0)
            return false;
    f.length = stays ? 0 : f.length;
    d->fault[d->n++] = f;
    return true;
}

/* A long fault can hide harm, so one mutation ends it just after a moment of its run. */
static bool end_at_moment(struct search *s, struct draft *d, const struct parent *p)
{
    struct draft_fault *f = &d->fault[below(s, d->n)];
    ns begins = f->point == NULL ? f->at : s->fuzz->fault_free->run->events[f->point->index].at;
    ns length = (p->moment[below(s, p->n_moments)].at - begins) / NS_PER_MS * NS_PER_MS + 50 * NS_PER_MS;
    if (length <= 0 || length >= f->length || f->action > REAL_CUT)
        return false;
    f->length = length;
    return true;
}

static struct draft draw(struct search *s)
{
    const struct parent *p = s->n_corpus > 0 && below(s, 2) == 0 ? &s->corpus[below(s, s->n_corpus)] : NULL;
    if (s->nearest.n_moments > 0 && below(s, 3) == 0)
        p = &s->nearest;
    struct draft d = p == NULL ? (struct draft){0} : p->draft;
    if (p != NULL && below(s, 3) == 0 && end_at_moment(s, &d, p))
        return d;
    d.n -= d.n == DRAFT_FAULTS;
    uint32_t wanted = p != NULL ? d.n + 1 : 1 + below(s, 1 + below(s, DRAFT_FAULTS));
    for (int i = 0; i < DRAWS * DRAFT_FAULTS && d.n < wanted; i++)
        (void)draw_fault(s, &d, p);
    return d;
}

/* --- shrinking ----------------------------------------------------------------------------------------------- */

/* Plays d, and makes it the finding if it does all the wanted harm of the current finding. */
static bool prefer(struct search *s, struct draft d)
{
    struct real_fuzz *fuzz = s->fuzz;
    struct trial *t = draft_play(fuzz->pool, &d);
    uint32_t harms = harms_of(fuzz->finding) & fuzz->wanted;
    bool is_as_bad = (harms_of(t) & harms) == harms;
    trial_free(is_as_bad ? fuzz->finding : t);
    if (is_as_bad) {
        fuzz->finding = t;
        s->found = d;
    }
    return is_as_bad;
}

static struct draft without(struct draft d, uint32_t i)
{
    memmove(&d.fault[i], &d.fault[i + 1], (--d.n - i) * sizeof *d.fault);
    return d;
}

static void simplify(struct search *s, uint32_t i)
{
    struct draft d = s->found;
    d.fault[i].at = d.fault[i].at / NS_PER_S * NS_PER_S;
    if (d.fault[i].at != s->found.fault[i].at)
        (void)prefer(s, d);
    if (d.fault[i].action == REAL_DEPLOY) /* a shorter grace period is harsher */
        return;
    uint32_t low = 0, high = 0;
    while (high < LENGTHS && lengths_in_ms[high] * NS_PER_MS < s->found.fault[i].length)
        high++;
    while (low < high) {
        uint32_t middle = (low + high) / 2;
        d = s->found;
        d.fault[i].length = lengths_in_ms[middle] * NS_PER_MS;
        if (prefer(s, d))
            high = middle;
        else
            low = middle + 1;
    }
}

/* Faults can depend on each other, so each is also tried alone. */
static void shrink(struct search *s)
{
    const struct draft whole = s->found;
    for (uint32_t i = 0; i < whole.n && whole.n == DRAFT_FAULTS && s->found.n > 1; i++)
        (void)prefer(s, (struct draft){{whole.fault[i]}, 1});
    for (uint32_t i = s->found.n; i-- > 0 && s->found.n > 1;)
        (void)prefer(s, without(s->found, i));
    for (uint32_t i = 0; i < s->found.n; i++)
        simplify(s, i);
    s->fuzz->is_shrunk = !s->fuzz->pool->has_stopped;
}

/* --- the search ---------------------------------------------------------------------------------------------- */

static uint32_t count_harms(const struct search *s, const struct trial *t)
{
    return (uint32_t)__builtin_popcount(harms_of(t) & s->fuzz->wanted);
}

/* Two primaries are a cause and lost data is its result, so a finding with both says more. */
static bool can_be_worse(const struct search *s)
{
    const uint32_t split = 1U << HARM_TWO_PRIMARIES, harms = harms_of(s->fuzz->finding);
    bool can_split = false;
    for (uint32_t i = 0; i < s->plan->n_clusters; i++)
        can_split |= !s->plan->cluster[i].has_terms;
    return can_split && s->plan->rules->n_checks + s->plan->rules->n_lines > 0 && (s->fuzz->wanted & split) != 0 &&
           s->fuzz->wanted != split && (harms == split || !(harms & split));
}

static void take_result(struct search *s, const struct draft *d, struct trial *t)
{
    struct real_fuzz *fuzz = s->fuzz;
    fuzz->played++;
    fuzz->failovers += learn(s, t, d);
    fuzz->undecided += t->verdict.problem.trouble != TROUBLE_NONE;
    if (count_harms(s, t) > count_harms(s, fuzz->finding)) {
        trial_free(fuzz->finding);
        fuzz->finding = t;
        fuzz->found_at = fuzz->played;
        s->found = *d;
    } else if (t->verdict.problem.trouble != TROUBLE_NONE && fuzz->first_undecided == NULL) {
        fuzz->first_undecided = t;
    } else {
        trial_free(t);
    }
}

/* Schedules are drawn some way ahead of the results, so that cores have work. That distance does not depend on the
 * number of cores, and so neither does the search. */
static void play_schedules(struct search *s)
{
    struct real_fuzz *fuzz = s->fuzz;
    uint64_t drawn = 0, last = fuzz->schedules;
    while (fuzz->played < last && (fuzz->finding == NULL || can_be_worse(s))) {
        for (; drawn < last && drawn - fuzz->played < AHEAD_MAX && drawn < fuzz->played + 8 + fuzz->played / 8;
             drawn++) {
            s->ahead[drawn % AHEAD_MAX] = draw(s);
            pool_foresee(fuzz->pool, draft_text(s->plan, &s->ahead[drawn % AHEAD_MAX]).text);
        }
        struct draft *d = &s->ahead[fuzz->played % AHEAD_MAX];
        struct trial *t = d->n == 0 ? NULL : draft_play(fuzz->pool, d);
        if (t == NULL)
            break;
        take_result(s, d, t);
        if (fuzz->finding != NULL && fuzz->found_at + RUNS_FOR_WORSE < last)
            last = fuzz->found_at + RUNS_FOR_WORSE;
    }
    for (uint64_t i = fuzz->played; i < drawn; i++)
        pool_cancel(fuzz->pool, draft_text(s->plan, &s->ahead[i % AHEAD_MAX]).text);
}

static void search_and_shrink(struct search *s)
{
    struct real_fuzz *fuzz = s->fuzz;
    (void)learn(s, fuzz->fault_free, &(struct draft){0});
    play_schedules(s);
    if (fuzz->finding == NULL)
        return;
    shrink(s);
    fuzz->repeated = pool_confirm(fuzz->pool, fuzz->finding, FINDING_REPEATS);
}

void random_faults_search(struct real_fuzz *fuzz)
{
    fuzz->fault_free = pool_play(fuzz->pool, "");
    if (!can_be_searched(fuzz->fault_free))
        return;
    fuzz->fault_free_repeated = pool_repeat(fuzz->pool, fuzz->fault_free, 1);
    if (trial_harms(fuzz->fault_free_repeated.different))
        return;
    struct search *s = calloc(1, sizeof *s);
    if (s != NULL && (s->points = points_of(fuzz->fault_free, &s->n_points)) != NULL) {
        s->fuzz = fuzz;
        s->plan = fuzz->pool->plan;
        s->random = split_mix(fuzz->seed);
        search_and_shrink(s);
        free(s->points);
    } else {
        real_complain(&fuzz->pool->problem, TROUBLE_MACHINE, NONE32, "out of memory");
    }
    free(s);
}

void real_fuzz_free(struct real_fuzz *fuzz)
{
    trial_free(fuzz->fault_free);
    trial_free(fuzz->finding);
    trial_free(fuzz->first_undecided);
    trial_free(fuzz->fault_free_repeated.different);
    trial_free(fuzz->repeated.different);
}
