/* SPDX-License-Identifier: MIT
 *
 * bars.c - the reason bars other than a silence, and the labels of crashes: see causes.h.
 */
#include "reports/page/causes/causes_part.h"

#include "reports/text/template.h"

#include <stdlib.h>
#include <string.h>

void find_decision_bars(struct cause_search *w)
{
    const struct sim_plan *sim = w->s->p->sim;
    for (int i = 0; i < 2; i++) {
        const struct conflict_end *end = &w->out->end[i];
        const struct record *r = step_record(w->s, end->record);
        if (r->verb != V_DECIDES)
            continue;
        const char *value = kept_words(w, PHRASE("{value}", sim, r));
        const char *words = kept_words(w, PHRASE("decides {}", value));
        add_reason_bar(w, (struct reason_bar){r->at,
                                              NS_NEVER,
                                              {words, words, value},
                                              .record = end->record,
                                              .lane = end->lane,
                                              .kind = REASON_DECISION});
    }
}

/* --- promises ---------------------------------------------------------------------------------------------- */

/* A clock begins at an arbitrary reading, so a deadline means something only on the picture's own axis. A value does
 * not record its clock: we take the one that it is nearest to. NS_NEVER: it is nearer to 0, so it is a length. */
static ns on_axis(const struct cause_search *w, const struct executed *step, struct value value)
{
    const uint16_t lane = lane_of_node(w, node_of_client(w->s->p, step->client));
    if (value.tag != TAG_NS || value.v == NS_NEVER || lane == NONE16)
        return NS_NEVER;
    ns nearest = value.v, at = NS_NEVER;
    for (int clock = 0; clock < CLOCKS; clock++) {
        const ns ahead = value.v - history_clock(&w->t->h, w->t->h.lanes[lane].machine, (enum clock_kind)clock,
                                                 step->ended, step->end);
        if (w->s->p->sim->clocks_are_read >> clock & 1 && llabs(ahead) < llabs(nearest)) {
            nearest = ahead;
            at = step->ended + ahead;
        }
    }
    return at;
}

const char *variable_of(const struct cause_search *w, uint32_t assignment)
{
    const char *name = assigned_name(w->t->h.run->c, step_at(w->s, assignment)->k, w->arena);
    return name != NULL && strncmp(name, "my.", strlen("my.")) == 0 ? name + strlen("my.") : name;
}

static void add_promise_bar(struct cause_search *w, uint32_t assignment, ns to)
{
    const struct executed *step = step_at(w->s, assignment);
    const char *name = variable_of(w, assignment);
    struct value value = {0};
    if (name == NULL || *name == '\0')
        return;
    const bool has_value = !step_sets_entries(step->k) && step_value(w->s, step, 0, &value);
    const ns deadline = on_axis(w, step, value);
    if (deadline != NS_NEVER && deadline >= 0)
        value.v = deadline;
    const char *words = kept_words(w, PHRASE("{}[? = {}]", w->s->p->sim, name, has_value, value));
    add_reason_bar(w, (struct reason_bar){step->ended,
                                          to,
                                          {words, words, name},
                                          .lane = lane_of_node(w, step_node(w->s, assignment)),
                                          .kind = REASON_PROMISE});
}

static void add_forgotten_promise(struct cause_search *w, const struct decisive *d)
{
    const struct record *crash = step_record(w->s, d->crash);
    const bool loses_disk = slice_crash_takes_disk(w->s, crash);
    const char *words = loses_disk ? "loses its disk, forgets it" : "crashes, forgets it";
    add_promise_bar(w, d->assignment, crash->at);
    *LIST_ADD(w->arena, &w->out->crashes) = (struct crash_words){d->crash, {words, words, "forgets"}};
}

/* The deadline that a voter set while it gave its first answer, and looked at before its second; 0: there is none. */
static uint32_t deadline_between(const struct cause_search *w, uint32_t first, uint32_t second)
{
    const struct steps *s = w->s;
    const uint32_t earlier = s->step_of[first - 1], later = s->step_of[second - 1];
    const uint32_t request = receive_before(s, earlier);
    for (uint32_t i = step_at(s, later)->before; request != 0 && i > request; i = step_at(s, i)->before) {
        struct value value = {0};
        if (receive_before(s, i) != request || !step_is(step_at(s, i)->k, ASSIGNS) ||
            !step_value(s, step_at(s, i), 0, &value) || on_axis(w, step_at(s, i), value) == NS_NEVER)
            continue;
        for (uint32_t test = later; test > receive_before(s, later); test = step_at(s, test)->before)
            if (step_is(step_at(s, test)->k, TESTS) && step_reads_variable(s, test, step_sets(s->p, step_at(s, i)->k)))
                return i;
    }
    return 0;
}

static void add_lease_of_voter(struct cause_search *w, uint32_t first, uint32_t second)
{
    const uint32_t assignment = deadline_between(w, first, second);
    struct value value = {0};
    if (assignment == 0 || !step_value(w->s, step_at(w->s, assignment), 0, &value))
        return;
    const ns deadline = on_axis(w, step_at(w->s, assignment), value);
    const bool ends_before = deadline > step_at(w->s, assignment)->ended && deadline < time_of(w, second);
    add_promise_bar(w, assignment, ends_before ? deadline : time_of(w, second));
}

void find_promise_bars(struct cause_search *w)
{
    if (w->x != NULL && w->x->decisive.kind == DECISIVE_LOST) {
        add_forgotten_promise(w, &w->x->decisive);
        return;
    }
    for (const struct vote *a = w->side[0].vote; a < w->side[0].vote + w->side[0].n_votes; a++)
        for (const struct vote *b = w->side[1].vote; b < w->side[1].vote + w->side[1].n_votes; b++)
            if (a->voter == b->voter && a->sent != 0 && b->sent != 0 && a->sent != b->sent)
                add_lease_of_voter(w, a->sent < b->sent ? a->sent : b->sent, a->sent < b->sent ? b->sent : a->sent);
}

/* --- the step that a crash prevented ----------------------------------------------------------------------- */

const char *brief_step(const struct cause_search *w, const struct instr *k)
{
    const char *text = compiled_step_text(w->t->h.run->c, k, w->arena);
    if (text == NULL)
        return "";
    size_t n = strcspn(text, " ");
    if (text[n] == ' ' && text[n + 1] == '"')
        n += strcspn(text + n + 2, "\"") + strlen(" \"\"");
    else if (text[n] == ' ' && step_is(k, ON_DATA))
        n += 1 + strcspn(text + n + 1, " ");
    return arena_text(w->arena, text, n < strlen(text) ? n : strlen(text));
}

static bool has_effect(const struct instr *k)
{
    return step_is(k, CHANGES_DATA | CHANGES_QUEUE | ENDS_GRANT) || k->op == OP_COMMIT;
}

/* The next step with an effect. NULL also if a branch comes first, because nobody knows which way it would go. */
static const struct instr *next_effect(const struct cause_search *w, const struct executed *last, uint32_t crash)
{
    const struct ids program = program_code(w->s->p, last->client);
    const struct instr *k = last->k + 1, *end = w->s->p->code + program.first + program.n;
    bool has_begun = false;
    for (uint32_t i = last->first + 1; i < crash; i++)
        has_begun |= w->s->step_of[i - 1] != 0 && step_at(w->s, w->s->step_of[i - 1]) == last &&
                     !record_is_note(w->s->p, step_record(w->s, i));
    if (!has_begun && has_effect(last->k))
        return last->k;
    while (k < end && !has_effect(k) && !step_is(k, IS_CONTROL | TESTS | IS_CONDITION) && k->op != OP_END)
        k++;
    return k < end && has_effect(k) ? k : NULL;
}

/* The last step of the node's own program up to a record, or with `changes` its last step that had an effect. */
static const struct executed *last_step_of(const struct steps *s, name_id node, uint32_t record, bool changes)
{
    for (uint32_t i = s->list.n; i > 0; i--) {
        const struct executed *step = step_at(s, i);
        if (step->first < record && step_node(s, i) == node && step->k->origin == 0 && step_has_line(step->k) &&
            (!changes || has_effect(step->k)))
            return step;
    }
    return NULL;
}

/* Only a crash right after a step with an effect counts: that is where work is left half done. */
void find_prevented_steps(struct cause_search *w)
{
    for (const struct fault_fact *f = w->x->fault; f < w->x->fault + w->x->n_faults && !w->out->is_focused; f++) {
        const struct record *crash = f->record == 0 ? NULL : step_record(w->s, f->record);
        if (crash == NULL || crash->verb != V_CRASHES || f->need != NEED_NEEDED || record_ends_deployment(crash))
            continue;
        const struct executed *last = last_step_of(w->s, crash->actor, f->record, false);
        const struct instr *prevented = last == NULL ? NULL : next_effect(w, last, f->record);
        if (prevented == NULL || prevented->origin != 0 || *brief_step(w, prevented) == '\0')
            continue;
        const uint32_t before = prevented == last->k ? last->first : f->record;
        w->before_crash = last_step_of(w->s, crash->actor, before, true);
        w->prevented = prevented;
        const char *words = kept_words(w, PHRASE("crashes before {}", brief_step(w, prevented)));
        *LIST_ADD(w->arena, &w->out->crashes) = (struct crash_words){f->record, {words, "crashed", "down"}};
    }
}

/* --- locks ------------------------------------------------------------------------------------------------- */

/* The lock, job or row that a grant is for. */
static name_id granted(const struct record *r)
{
    return r->tag[GRANTS_OF] != TAG_NONE ? (name_id)r->field[GRANTS_OF] : r->actor;
}

static void add_hold(struct cause_search *w, uint32_t record, name_id node, name_id lock)
{
    const char *words = kept_words(w, PHRASE("holds {:name}", w->s->p->sim, lock));
    add_reason_bar(w, (struct reason_bar){time_of(w, record),
                                          NS_NEVER,
                                          {words, words, "holds"},
                                          .record = record,
                                          .lane = lane_of_node(w, node),
                                          .kind = REASON_HOLD});
}

/* One grant can break several rules, and the failure that is shown may be any of them. */
static const struct violation *second_grant(const struct cause_search *w)
{
    const struct run *run = w->t->h.run;
    for (const struct violation *v = run->violation; w->k->failure != NULL && v < run->violation + run->n_violations;
         v++)
        if ((v->invariant == INV_SINGLE_GRANT || v->invariant == INV_SINGLE_CLAIM) && v->other != 0 &&
            v->record == w->k->failure->record)
            return v;
    return NULL;
}

void find_two_holders(struct cause_search *w)
{
    const struct violation *v = second_grant(w);
    if (v == NULL)
        return;
    const struct record *first = step_record(w->s, v->other), *second = step_record(w->s, v->record);
    if (first->verb != V_GRANTS || second->verb != V_GRANTS || first->object == second->object)
        return;
    add_hold(w, v->other, first->object, granted(first));
    add_hold(w, v->record, second->object, granted(second));
}

static uint32_t last_grant(const struct steps *s, name_id node, name_id lock)
{
    for (uint32_t i = s->n_records; i > 0; i--) {
        const struct record *r = step_record(s, i);
        if (r->verb == V_GRANTS && r->object == node && granted(r) == lock)
            return i;
    }
    return 0;
}

/* When a thread first asked for a lock after the grant of the one that it holds. It may have asked often since. */
static ns start_of_wait(const struct steps *s, uint16_t client, uint32_t grant)
{
    uint32_t last = s->list.n;
    while (last > 0 && step_at(s, last)->client != client)
        last--;
    if (last == 0)
        return NS_NEVER;
    uint32_t first = step_at(s, last)->caller != 0 ? step_at(s, last)->caller : last;
    const struct instr *request = step_at(s, first)->k;
    for (uint32_t i = first; i != 0 && step_at(s, i)->first >= grant; i = step_at(s, i)->before)
        first = step_at(s, i)->k == request ? i : first;
    return step_at(s, first)->began;
}

/* Each thread of the cycle holds the lock that the one before it wants. */
void find_deadlock(struct cause_search *w)
{
    const struct result_verdict *result = &w->t->h.run->result;
    const uint32_t n = result->n_deadlocked;
    struct reason_bar waits[DEADLOCK_TOLD_MAX];
    uint32_t grant[DEADLOCK_TOLD_MAX];
    if (w->x->diagnosis.classic != CLASSIC_DEADLOCK || n < 2 || n > DEADLOCK_TOLD_MAX)
        return;
    for (uint32_t i = 0; i < n; i++) {
        const uint16_t client = doer_named(w->s->p, result->deadlocked[i].thread);
        const name_id node = node_of_client(w->s->p, client), wants = result->deadlocked[i].wants;
        grant[i] = last_grant(w->s, node, result->deadlocked[(i + n - 1) % n].wants);
        const char *words = kept_words(w, PHRASE("waits for {:name}", w->s->p->sim, wants));
        waits[i] = (struct reason_bar){start_of_wait(w->s, client, grant[i]),
                                       NS_NEVER,
                                       {words, words, "waits"},
                                       .wants = kept_words(w, PHRASE("wants {:name}", w->s->p->sim, wants)),
                                       .lane = lane_of_node(w, node),
                                       .kind = REASON_BLOCKED};
        const bool shares_lane = i > 0 && waits[i].lane == waits[i - 1].lane;
        if (grant[i] == 0 || waits[i].from == NS_NEVER || waits[i].lane == NONE16 || shares_lane)
            return;
    }
    for (uint32_t i = 0; i < n; i++) {
        const struct record *r = step_record(w->s, grant[i]);
        waits[i].holder = waits[(i + 1) % n].lane;
        add_hold(w, grant[i], r->object, granted(r));
        add_reason_bar(w, waits[i]);
        w->out->until = waits[i].from > w->out->until ? waits[i].from : w->out->until;
    }
    w->out->is_focused = true;
}
