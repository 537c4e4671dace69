/* SPDX-License-Identifier: MIT
 *
 * single_faults.c - see single_faults.h.
 */
#include "fuzz/real/single_faults.h"

#include "fuzz/real/candidates.h"

#include <stdlib.h>
#include <string.h>

/* The row that has spent least plays next (stride scheduling). A run costs its row so much: */
enum { COST_OF_NEW = 1, COST_OF_KNOWN = 2 };

struct search {
    struct real_search *out;
    struct candidates candidates;
    uint32_t spent[ROWS];
    ns stuck_from[ROWS];                  /* the length of the fault in the undecided example */
    uint64_t broken[ROWS], lasting[ROWS]; /* the outcomes of each row, by promise */
    uint64_t can_break, can_last, tested;
};

struct real_finding *finding_of_row(const struct real_search *search, enum row row)
{
    struct real_finding *f = search->findings;
    while (f != NULL && f->row != row)
        f = f->next;
    return f;
}

/* --- results ------------------------------------------------------------------------------------------------- */

static void insert_finding(struct real_search *out, struct real_finding *f)
{
    struct real_finding **link = out->has_told ? &out->findings->next : &out->findings;
    while (*link != NULL && !finding_comes_before(f, *link))
        link = &(*link)->next;
    f->next = *link;
    *link = f;
}

/* Takes over the trial, and adds a finding for each outcome that is new in its row. In a run with lasting harm,
 * other violations follow from that harm, and do not count. */
static void take_harm(struct search *s, const struct candidate *c, struct trial *t)
{
    const bool is_lasting = t->verdict.lasting != 0;
    uint64_t *known = is_lasting ? &s->lasting[c->row] : &s->broken[c->row];
    const uint64_t news = (is_lasting ? t->verdict.lasting : t->verdict.broken) & ~*known;
    struct trial *unowned = t;
    *known |= news;
    for (uint64_t left = news; left != 0; left &= left - 1) {
        struct real_finding *f = calloc(1, sizeof *f);
        if (f == NULL) {
            s->candidates.arena.failed = true;
            break;
        }
        f->row = c->row;
        f->run = s->out->pool->played;
        f->promise = lowest_bit(left);
        f->is_lasting = is_lasting;
        f->draft = c->draft;
        f->trial = t;
        f->owned = unowned;
        unowned = NULL;
        insert_finding(s->out, f);
    }
    trial_free(unowned);
}

/* Takes over the trial. */
static void take_result(struct search *s, const struct candidate *c, struct trial *t)
{
    struct real_search *out = s->out;
    struct check_cell *cell = &out->design->cell[c->row];
    if (c->row == ROW_PROCESS && trial_missed(t) != 0 && s->candidates.planned[c->row] > 1) {
        s->candidates.planned[c->row]--; /* at that moment, the node had fewer processes of that name */
        trial_free(t);
        return;
    }
    cell->sample.played++;
    out->holders |= t->verdict.holders;
    s->tested |= t->verdict.tested;
    if (real_forced_exit(t->run) != NULL)
        out->killed |= 1U << real_forced_exit(t->run)->node;
    if (trial_harms(t)) {
        take_harm(s, c, t);
        return;
    }
    if ((t->run->unfinished & ~out->fault_free->run->unfinished) != 0)
        out->hung++;
    if (trial_is_judged(t)) {
        cell->harmless_runs++;
        out->late += t->plan->rules->extra_time > 0;
        if (t->verdict.unreported_change != NULL && out->unreported++ == 0) {
            out->unreported_example = t;
            return;
        }
        if (out->claim_example == NULL && (t->verdict.zombie != NULL || t->verdict.guessed_claim != NULL)) {
            out->claim_example = t;
            return;
        }
    } else if (out->undecided[c->row] == NULL || !t->run->is_whole) {
        trial_free(out->undecided[c->row]);
        out->undecided[c->row] = t;
        s->stuck_from[c->row] = c->draft.fault[0].length;
        return;
    }
    trial_free(t);
}

/* --- the order ----------------------------------------------------------------------------------------------- */

/* Two faults are news only for an outcome that no single fault has. */
static bool has_every_outcome(const struct search *s, enum row row)
{
    uint64_t broken = s->broken[row], lasting = s->lasting[row];
    for (enum row single = ROW_NONE; single < ROW_OWN_FAULTS && row == ROW_SEVERAL; single++) {
        broken |= s->broken[single];
        lasting |= s->lasting[single];
    }
    return (broken | lasting) != 0 && (s->can_break & ~(broken | lasting)) == 0 && (s->can_last & ~lasting) == 0;
}

/* Whether the candidate is still to be played. After a run got stuck, which costs many seconds, its row tries only
 * faults of less than half that length. */
static bool is_open(const struct search *s, const struct candidate *c)
{
    const struct trial *t = s->out->undecided[c->row];
    if (c->is_played || has_every_outcome(s, c->row))
        return false;
    return t == NULL || t->run->is_whole || c->draft.fault[0].length < s->stuck_from[c->row] / 2;
}

static bool comes_before(const struct candidate *a, const struct candidate *b, const uint32_t *spent)
{
    if (a->is_first != b->is_first)
        return a->is_first;
    if (spent[a->row] != spent[b->row])
        return spent[a->row] < spent[b->row];
    return a->row != b->row ? a->row < b->row : a->rank < b->rank;
}

static struct candidate *next_candidate(const struct search *s, const uint32_t *spent)
{
    struct candidate *best = NULL;
    for (struct candidate *c = s->candidates.list.row; c < LIST_END(&s->candidates.list); c++)
        if (is_open(s, c) && (best == NULL || comes_before(c, best, spent)))
            best = c;
    return best;
}

/* Most reported bugs need a crash or a restart, so those rows get more turns. */
static uint32_t cost_of(enum row row, uint32_t cost)
{
    return row == ROW_WORKER_CRASHES || row == ROW_SERVER_RESTARTS || row == ROW_SEVERAL ? cost : 2 * cost;
}

/* Queues the likely next candidates in the pool. They are marked as played only while this function chooses them. */
static void foresee(struct search *s)
{
    struct pool *pool = s->out->pool;
    struct candidate *ahead[2 * SLOTS_MAX], *c;
    uint32_t spent[ROWS], n = 0;
    for (c = s->candidates.list.row; c < LIST_END(&s->candidates.list); c++)
        if (c->is_foreseen && !c->is_played && !is_open(s, c)) {
            pool_cancel(pool, draft_text(pool->plan, &c->draft).text);
            c->is_foreseen = false;
        }
    memcpy(spent, s->spent, sizeof spent);
    while (n < 2 * pool->cores && n < 2 * SLOTS_MAX && (c = next_candidate(s, spent)) != NULL) {
        if (!c->is_foreseen)
            pool_foresee(pool, draft_text(pool->plan, &c->draft).text);
        c->is_foreseen = c->is_played = true;
        spent[c->row] += cost_of(c->row, COST_OF_KNOWN);
        ahead[n++] = c;
    }
    while (n > 0)
        ahead[--n]->is_played = false;
}

/* --- the search ---------------------------------------------------------------------------------------------- */

static void confirm(const struct real_search *out, struct real_finding *f)
{
    finding_shorten(out->pool, f);
    if (f->repeated.runs == 0)
        f->repeated = (f == out->findings ? pool_confirm : pool_repeat)(out->pool, f->trial, FINDING_REPEATS);
}

/* To shorten a finding takes about as many runs as to repeat it. */
static uint32_t runs_to_confirm(const struct real_search *out)
{
    uint32_t runs = 0;
    for (const struct real_finding *f = out->findings; f != NULL; f = f->next)
        runs += f->repeated.runs == 0 ? 2 * FINDING_REPEATS : 0;
    return runs;
}

/* Whether the finding can be reported now. Lasting harm waits only for deployments and failovers. Other harm waits
 * until no open candidate could give a finding that comes before it. */
static bool is_worst(const struct search *s, const struct real_finding *f)
{
    if (f->row == ROW_SEVERAL)
        return false;
    for (const struct candidate *c = s->candidates.list.row; c < LIST_END(&s->candidates.list); c++) {
        const bool is_more_ordinary = row_rarity(c->row) < row_rarity(f->row);
        if (is_open(s, c) &&
            (f->is_lasting ? is_more_ordinary && row_is_planned(c->row) : is_more_ordinary || s->can_last != 0))
            return false;
    }
    return true;
}

static void tell_if_worst(struct search *s)
{
    struct real_search *out = s->out;
    struct real_finding *first = out->findings;
    if (out->has_told || first == NULL || !is_worst(s, first))
        return;
    finding_shorten(out->pool, first);
    out->has_told = true;
    out->found(out);
    confirm(out, first);
}

static void play_candidates(struct search *s)
{
    struct pool *pool = s->out->pool;
    for (struct candidate *next; !s->candidates.arena.failed && (next = next_candidate(s, s->spent)) != NULL;) {
        if (s->spent[next->row] > 0 && !next->is_first) /* each row has had its first turn */
            tell_if_worst(s);
        if (!pool->goes_on(pool, runs_to_confirm(s->out))) {
            pool_cancel_all(pool);
            return;
        }
        foresee(s);
        struct trial *t = draft_play(pool, &next->draft);
        if (t == NULL)
            return;
        next->is_played = true;
        const struct candidate c = *next;
        s->spent[c.row] += cost_of(c.row, candidates_learn(&s->candidates, c, t) ? COST_OF_NEW : COST_OF_KNOWN);
        take_result(s, &c, t);
        if (s->out->findings != NULL && s->out->findings->is_lasting && !s->out->has_told)
            s->spent[ROW_DEPLOY] = s->spent[ROW_FAILOVER] = COST_OF_NEW; /* is_worst() waits for these rows */
    }
}

/* The search keeps the first run. The second is the row's, unless it is needed to show a difference. */
static void play_fault_free(struct search *s)
{
    struct real_search *out = s->out;
    s->candidates.planned[ROW_NONE] = 1;
    pool_foresee(out->pool, "");
    pool_foresee(out->pool, "");
    out->fault_free = pool_play(out->pool, "");
    struct trial *t = out->fault_free == NULL ? NULL : pool_play(out->pool, "");
    if (t == NULL)
        return;
    if (trial_harms(out->fault_free)) {
        struct trial *harmful = out->fault_free;
        out->fault_free = t;
        t = harmful;
    }
    if (trial_harms(t) || !trial_is_judged(t) ||
        real_digest(t->plan, t->run) == real_digest(t->plan, out->fault_free->run)) {
        take_result(s, &(struct candidate){.row = ROW_NONE}, t);
        return;
    }
    out->design->cell[ROW_NONE].sample.played = out->design->cell[ROW_NONE].harmless_runs = 1;
    out->different = t;
}

/* Lasting harm is looked for in programs that run on. */
static void find_possible_outcomes(struct search *s)
{
    const struct real_rules *rules = s->out->pool->plan->rules;
    for (uint32_t i = 0; i < rules->n_promises; i++) {
        const struct real_promise *p = &rules->promise[i];
        if (p->is_ignored)
            continue;
        if (p->harm != HARM_STALL)
            s->can_break |= UINT64_C(1) << i;
        if (s->out->fault_free->run->unfinished != 0 && (p->harm == HARM_STALL || p->harm == HARM_TWO_HOLDERS))
            s->can_last |= UINT64_C(1) << i;
    }
}

static void play_faults(struct search *s)
{
    struct real_search *out = s->out;
    const struct real_plan *plan = out->pool->plan;
    find_possible_outcomes(s);
    candidates_begin(&s->candidates, out->fault_free);
    for (uint32_t i = plan->rules->n_mays; i-- > 0;)
        if (!(s->candidates.mays >> i & 1))
            out->untried = &plan->rules->may[i];
    play_candidates(s);
    for (const struct candidate *c = s->candidates.list.row; c < LIST_END(&s->candidates.list); c++)
        if (is_open(s, c))
            out->left++;
    if (has_every_outcome(s, ROW_SEVERAL) && finding_of_row(out, ROW_SEVERAL) == NULL)
        s->candidates.planned[ROW_SEVERAL] = 0;
    if (plan->n_faults == 0)
        return;
    s->candidates.planned[ROW_OWN_FAULTS] = 1;
    struct trial *own = pool_play(out->pool, NULL);
    if (own != NULL)
        take_result(s, &(struct candidate){.row = ROW_OWN_FAULTS}, own);
}

void single_faults_search(struct real_search *search)
{
    struct search s = {.out = search};
    play_fault_free(&s);
    if (can_be_searched(search->fault_free) && search->findings == NULL)
        play_faults(&s);
    for (struct real_finding *f = search->findings; f != NULL; f = f->next)
        confirm(search, f);
    search->pool->has_stopped |= search->left > 0;
    for (enum row row = ROW_NONE; row < ROWS; row++) {
        search->design->cell[row].sample.planned = s.candidates.planned[row];
        search->design->cell[row].lengths.bound = s.candidates.longest[row];
        if (s.candidates.without_network >> row & 1)
            search->design->cell[row].kind = CELL_NOT_TRIED;
        if (finding_of_row(search, row) != NULL)
            finding_find_window(search->pool, finding_of_row(search, row), s.candidates.longest[row]);
    }
    real_fill_answer(search, s.tested);
    if (s.candidates.arena.failed || search->design->answer == NULL || search->design->answer->arena.failed)
        real_complain(&search->pool->problem, TROUBLE_MACHINE, NONE32, "out of memory");
    arena_free(&s.candidates.arena);
}

void real_search_free(struct real_search *search)
{
    trial_free(search->fault_free);
    trial_free(search->different);
    trial_free(search->unreported_example);
    trial_free(search->claim_example);
    for (enum row row = ROW_NONE; row < ROWS; row++)
        trial_free(search->undecided[row]);
    for (struct real_finding *f; (f = search->findings) != NULL; free(f)) {
        search->findings = f->next;
        trial_free(f->owned);
        trial_free(f->shorter);
        trial_free(f->repeated.different);
    }
}
