/* SPDX-License-Identifier: MIT
 *
 * single_faults.c - a work list of candidate faults, played in order, to which each long fault adds shorter ones.
 */
#include "fuzz/real/single_faults.h"

#include <stdlib.h>

#define RESTART (2 * NS_PER_S)
#define LONG_SILENCE (100 * NS_PER_MS)
#define EDGE_STEP (100 * NS_PER_MS)

const struct real_row_kind real_rows[REAL_ROWS] = {
    [REAL_ROW_NONE] = {"none", "none", "a run with no fault at all", REAL_HEAL, false},
    [REAL_ROW_PAUSE] = {"worker-pauses", "a worker pauses", "one pause of a worker", REAL_PAUSE, false},
    [REAL_ROW_CRASH] = {"worker-crashes", "a worker crashes", "one crash of a worker", REAL_CRASH, false},
    [REAL_ROW_CUT] = {"link-cut", "a worker is cut off", "one cut of a worker's links", REAL_CUT, false},
    [REAL_ROW_DROP] = {"message-lost", "an answer is lost", "one lost answer", REAL_DROP, false},
    [REAL_ROW_SERVER_PAUSE] = {"server-hangs", "a server pauses", "one pause of a server", REAL_PAUSE, true},
    [REAL_ROW_SERVER_CRASH] = {"server-restarts", "a server restarts", "one restart of a server", REAL_CRASH, true},
    [REAL_ROW_SERVER_CUT] = {"servers-split", "the servers are split", "one partition of the servers", REAL_CUT, true},
    [REAL_ROW_OWN] = {"own", "the file's own faults", "the file's own faults", REAL_HEAL, false}};

struct candidate {
    enum real_row row;
    struct draft draft; /* of one fault */
    bool is_foreseen;
};

struct search {
    struct real_table *table;
    const struct real_plan *plan;
    struct point *points;
    LIST(struct candidate) list;
    struct candidate found[REAL_ROWS];
    struct arena arena;
};

static struct candidate with_length(struct candidate c, ns length)
{
    c.draft.fault[0].length = length;
    c.is_foreseen = false;
    return c;
}

static void add_candidate(struct search *s, struct candidate c)
{
    *LIST_ADD(&s->arena, &s->list) = c;
    s->table->cell[c.row].planned++;
}

/* --- the first candidates ------------------------------------------------------------------------------------ */

/* A printed line does not touch the network, and a server learns of a request only later. So in those cases a fault
 * is the same before and after the event. */
static bool fits(enum real_row row, const struct point *p, bool is_after)
{
    if (row == REAL_ROW_DROP)
        return is_after && p->is_request && p->server != NONE32;
    if (real_rows[row].hits_server)
        return p->server != NONE32 && is_after != p->is_request;
    return row != REAL_ROW_CUT || p->is_request || is_after;
}

static void add_point(struct search *s, const struct point *p, enum real_row row, bool is_after)
{
    const uint32_t all = (1U << s->plan->n_nodes) - 1, node = 1U << p->node;
    const uint32_t victim = real_rows[row].hits_server ? p->primary : p->node;
    struct draft_fault f = {.point = p, .is_after = is_after, .action = real_rows[row].action};
    if (!fits(row, p, is_after))
        return;
    f.nodes = row == REAL_ROW_DROP ? 1U << p->server : 1U << victim | (row == REAL_ROW_SERVER_CUT ? node : 0);
    f.others = row == REAL_ROW_DROP ? node : all & ~f.nodes;
    if (f.action == REAL_CRASH)
        f.length = stays_down(s->table->fault_free, victim) ? 0 : RESTART;
    else
        f.length = f.action == REAL_DROP ? 0 : LONGEST_FAULT;
    if ((f.action == REAL_CUT && (f.others & (row == REAL_ROW_SERVER_CUT ? s->plan->servers : all)) == 0) ||
        !real_may(s->plan, f.action, victim, &f.length))
        return;
    add_candidate(s, (struct candidate){row, {{f}, 1}, false});
    if (f.action != REAL_CRASH && f.length > s->table->cell[row].longest)
        s->table->cell[row].longest = f.length;
}

/* What a node does to a file is no event. So a pause before its next request or line may come after such a write, and
 * a pause after its last one before the read. A pause in the wait between the two does not. */
static void add_silence(struct search *s, const struct point *p)
{
    const ns moments[] = {p->at - NS_PER_MS, (p->silent_from + p->at) / 2};
    struct draft_fault f = {.action = REAL_PAUSE, .nodes = 1U << p->node, .length = LONGEST_FAULT};
    if (p->at - p->silent_from < LONG_SILENCE || !real_may(s->plan, f.action, p->node, &f.length))
        return;
    for (uint32_t i = 0; i < sizeof moments / sizeof *moments; i++) {
        f.at = moments[i] / NS_PER_MS * NS_PER_MS;
        add_candidate(s, (struct candidate){REAL_ROW_PAUSE, {{f}, 1}, false});
    }
}

static void add_points(struct search *s)
{
    uint32_t n;
    s->points = points_of(s->table->fault_free, &n);
    s->arena.failed |= s->points == NULL;
    for (uint32_t i = 0; s->points != NULL && i < n; i++)
        for (enum real_row row = REAL_ROW_PAUSE; row < REAL_ROW_OWN; row++) {
            add_point(s, &s->points[i], row, false);
            add_point(s, &s->points[i], row, true);
        }
    for (uint32_t i = 0; s->points != NULL && i < n; i++)
        add_silence(s, &s->points[i]);
}

/* --- findings ------------------------------------------------------------------------------------------------ */

static struct trial *play(struct search *s, struct candidate *c) { return draft_play(s->table->pool, &c->draft); }

/* Takes this length for the row's finding if it does the same harm. */
static bool prefer_length(struct search *s, enum real_row row, ns length)
{
    struct real_cell *cell = &s->table->cell[row];
    struct candidate c = with_length(s->found[row], length);
    struct trial *t = play(s, &c);
    bool is_same = trial_harms(t) && trial_broken(t, 0)->harm == trial_broken(cell->finding, 0)->harm;
    trial_free(is_same ? cell->finding : t);
    if (is_same) {
        cell->finding = t;
        s->found[row] = c;
    }
    return is_same;
}

static void shorten(struct search *s, enum real_row row)
{
    ns lengths[MOMENTS_MAX];
    uint32_t n = lengths_of(s->table->cell[row].finding, lengths);
    for (uint32_t i = 0; i < n && !prefer_length(s, row, lengths[i]); i++)
        continue;
    ns length = s->found[row].draft.fault[0].length, round = (length / NS_PER_S + 1) * NS_PER_S;
    if (length % NS_PER_S != 0 && round <= s->table->cell[row].longest)
        (void)prefer_length(s, row, round);
}

static void take_finding(struct search *s, struct candidate c, struct trial *t)
{
    struct real_cell *cell = &s->table->cell[c.row];
    cell->finding = t;
    s->found[c.row] = c;
    if (cell->longest > 0)
        shorten(s, c.row);
    s->table->found(s->table, c.row);
    cell->repeated = pool_repeat(s->table->pool, cell->finding, FINDING_REPEATS);
}

/* The harmful end of an interval that bisection has narrowed to one step; 0: the pool has stopped. */
static ns find_edge(struct search *s, enum real_row row, ns harmful, ns harmless)
{
    for (ns middle; (middle = (harmful + harmless) / 2 / EDGE_STEP * EDGE_STEP) > 0 &&
                    (middle - harmful > 0) != (middle - harmless > 0) && middle != harmful && middle != harmless;) {
        struct candidate c = with_length(s->found[row], middle);
        struct trial *t = play(s, &c);
        if (t == NULL)
            return 0;
        *(trial_harms(t) ? &harmful : &harmless) = middle;
        trial_free(t);
    }
    return harmful;
}

static void find_window(struct search *s, enum real_row row)
{
    struct real_cell *cell = &s->table->cell[row];
    struct candidate longest = with_length(s->found[row], cell->longest);
    pool_foresee(s->table->pool, draft_text(s->plan, &longest.draft).text);
    ns from = find_edge(s, row, s->found[row].draft.fault[0].length, 0);
    struct trial *t = play(s, &longest);
    ns to = t == NULL || trial_harms(t) ? 0 : find_edge(s, row, s->found[row].draft.fault[0].length, cell->longest);
    trial_free(t);
    cell->from = s->table->pool->has_stopped ? 0 : from;
    cell->to = to;
}

/* --- the search ---------------------------------------------------------------------------------------------- */

/* A run that gets stuck costs many seconds, and the next ones of its row would do the same. */
static bool is_open(const struct real_cell *cell)
{
    return cell->finding == NULL && (cell->first_undecided == NULL || cell->first_undecided->run->is_whole);
}

static void take_result(struct search *s, struct candidate c, struct trial *t)
{
    struct real_cell *cell = &s->table->cell[c.row];
    cell->played++;
    s->table->holders |= t->verdict.holders;
    if (trial_harms(t)) {
        take_finding(s, c, t);
        return;
    }
    cell->unfinished += (t->run->unfinished & ~s->table->fault_free->run->unfinished) != 0;
    if (t->verdict.problem.trouble == TROUBLE_NONE && trial_missed(t) == 0) {
        trial_free(t);
        return;
    }
    cell->undecided++;
    bool is_kept = cell->first_undecided == NULL || !t->run->is_whole;
    trial_free(is_kept ? cell->first_undecided : t);
    cell->first_undecided = is_kept ? t : cell->first_undecided;
}

static void foresee_from(struct search *s, uint32_t first)
{
    for (uint32_t i = first, ahead = 0; i < s->list.n && ahead < 2 * s->table->pool->cores; i++) {
        struct candidate *c = &s->list.row[i];
        bool wanted = is_open(&s->table->cell[c->row]);
        if (wanted != c->is_foreseen)
            (wanted ? pool_foresee : pool_cancel)(s->table->pool, draft_text(s->plan, &c->draft).text);
        c->is_foreseen = wanted;
        ahead += wanted;
    }
}

static void play_candidates(struct search *s)
{
    const uint32_t n_first = s->list.n;
    ns lengths[MOMENTS_MAX];
    for (uint32_t i = 0; i < s->list.n && !s->table->pool->has_stopped; i++) {
        foresee_from(s, i);
        struct candidate c = s->list.row[i];
        struct trial *t = c.is_foreseen ? play(s, &c) : NULL;
        if (t == NULL)
            continue;
        uint32_t n = i < n_first && s->table->cell[c.row].longest > 0 && !trial_harms(t) ? lengths_of(t, lengths) : 0;
        for (uint32_t k = 0; k < n; k++)
            add_candidate(s, with_length(c, lengths[k]));
        take_result(s, c, t);
    }
}

static void play_own_faults(struct search *s)
{
    struct trial *t = pool_play(s->table->pool, NULL);
    if (t != NULL)
        take_result(s, (struct candidate){.row = REAL_ROW_OWN}, t);
}

/* The table keeps the first run. The second is the row's, unless it is needed to show a difference. */
static void play_fault_free(struct search *s)
{
    struct real_table *table = s->table;
    struct real_cell *cell = &table->cell[REAL_ROW_NONE];
    cell->planned = 1;
    pool_foresee(table->pool, "");
    pool_foresee(table->pool, "");
    table->fault_free = pool_play(table->pool, "");
    struct trial *t = table->fault_free == NULL ? NULL : pool_play(table->pool, "");
    if (t == NULL)
        return;
    if (trial_harms(table->fault_free)) {
        struct trial *harmful = table->fault_free;
        table->fault_free = t;
        t = harmful;
    }
    if (trial_harms(t) || t->verdict.problem.trouble != TROUBLE_NONE ||
        real_digest(t->plan, t->run) == real_digest(t->plan, table->fault_free->run)) {
        take_result(s, (struct candidate){.row = REAL_ROW_NONE}, t);
        return;
    }
    cell->played = 1;
    cell->repeated = (struct repetition){1, 0, t};
}

void single_faults_search(struct real_table *table)
{
    struct search s = {.table = table, .plan = table->pool->plan};
    play_fault_free(&s);
    if (!can_be_searched(table->fault_free) || table->cell[REAL_ROW_NONE].finding != NULL)
        return;
    table->cell[REAL_ROW_OWN].planned = s.plan->n_faults > 0;
    add_points(&s);
    play_candidates(&s);
    if (s.plan->n_faults > 0)
        play_own_faults(&s);
    for (enum real_row row = 0; row < REAL_ROWS; row++)
        if (table->cell[row].finding != NULL && table->cell[row].longest > 0)
            find_window(&s, row);
    if (s.arena.failed)
        real_complain(&table->pool->problem, TROUBLE_MACHINE, NONE32, "out of memory");
    free(s.points);
    arena_free(&s.arena);
}

void real_table_free(struct real_table *table)
{
    trial_free(table->fault_free);
    for (struct real_cell *cell = table->cell; cell < table->cell + REAL_ROWS; cell++) {
        trial_free(cell->finding);
        trial_free(cell->first_undecided);
        trial_free(cell->repeated.different);
    }
}
