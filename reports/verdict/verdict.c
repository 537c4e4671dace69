/* SPDX-License-Identifier: MIT
 *
 * verdict.c - see verdict.h. The sentences stand in the rules' rows (model/judge/rule.h). Here are the words for their
 * gaps.
 */
#include "reports/verdict/verdict.h"

#include "model/judge/rule.h"
#include "reports/text/node_words.h"
#include "reports/text/template.h"
#include "reports/verdict/lease_words.h"
#include "reports/verdict/outcome.h"
#include "reports/verdict/result_words.h"
#include "scenarios/src/analysis/responsible.h"
#include "scenarios/src/history/history.h"

#include <string.h>

/* The two facts. b is NULL where the invariant needs no second one. */
struct facts {
    const struct sim_plan *plan;
    const struct violation *v;
    const struct record *a, *b;
    const struct run *run; /* whose trace has them; NULL: they stand alone */
};

void verdict_effect(struct text *t, const struct sim_plan *plan, const struct record *r)
{
    if (r->object != NONE16)
        text_quoted(t, line_name(plan, r->object));
    else
        line_value(t, plan, line_field(plan, r, ""));
}

/* A word stands for a template. The first row that fits the event's verb counts; if none does, the gap is empty. */
static const struct {
    const char *word;
    uint16_t verb;
    const char *text;
} phrases[] = {
    {"did", V_COMMITS, "{object} wrote [{key}|{actor}]"},
    {"did", V_REMOVES, "{object} deleted [{key}|{actor}]"},
    {"did", V_GRANTS, "{actor} granted [{object} token {token}[ of {of}]|{of} to {object}|{object}]"},
    {"did", V_VOTES, "{actor} voted for {object} in epoch {epoch}"},
    {"did", V_RAISES, "{object} raised the highest token seen by {actor}"},
    {"did", V_EFFECTS, "{actor} did {effect}"},
    {"did", V_ADDS, "[{by}|{actor}] added {object}"},
    {"did", V_SETS, "{writer} set {object}"},
    {"did", V_FINISHES, "{doer} finished {subject}"},
    {"did", V_RETURNS, "{doer} put {subject} back"},
    {"did", V_DEAD_LETTERS, "[{by}|{actor}] gave {subject} up for good"},
    {"did", V_REWRITES, "{doer} wrote {subject} again"},
    {"did", V_CHANGES, "{doer} changed {subject}"},
    {"did", V_ERASES, "{doer} deleted {subject}"},
    {"did", V_FREES, "{actor} released the lock of {holder}"},
    {"did", V_FORCES, "{actor} was forced by an operator to release the lock of {holder}"},
    {"did", V_EXTENDS, "{actor} [{shortened}|extended] the lease of {holder}"},
    {"did", V_EXPIRES, "{actor} ended the lease of {holder}"},
    {"did", V_DISMISSES, "{actor} ended the session of {object}"},
    {"did", V_ASKS, "{actor} asked {object}"},
    {"did", V_CLAIMS, "{actor} asked {object}"},
    {"did", V_UPDATES, "{actor} asked {object}"},
    {"did", V_QUEUES, "{actor} put {object} in line"},
    {"did", V_REFUSES, "{actor} refused {object}"},
    {"did", ANY_VERB, "`{event}`"},
    {"asker", V_ASKS, "{actor}"},
    {"asker", V_CLAIMS, "{actor}"},
    {"asker", V_UPDATES, "{actor}"},
    {"asker", V_QUEUES, "{object}"},
    {"asker", V_REFUSES, "{object}"},
    {"writer", V_SETS, "[{by}|{actor}]"},
    {"writer", ANY_VERB, "{object}"},
    {"doer", ANY_VERB, "[{by}|{object}|somebody]"},
    {"subject", ANY_VERB, "[{of}|{resource}]"},
    {"holder", ANY_VERB, "{object}[ (token {token})][ on {of}]"},
    {"with_token", ANY_VERB, "[with token {token}|without a token]"},
};

/* Nobody grants the lead, it has no lease, and its token is a term. The first row that fits replaces the rule's own. */
static const struct {
    uint16_t rule, verb;
    const char *text;
} leader_sentences[] = {
    {INV_SINGLE_HOLDER, ANY_VERB,
     "{actor} began to lead[ in term {token}] at {at}[, while {b.actor} had led[ in term {b.token}] since {b.at}]"},
    {INV_SINGLE_ACTOR, V_GRANTS,
     "{object} began to lead[ in term {token}] at {at}[, while {b.actor} had been working as the leader since {b.at}]"},
    {INV_SINGLE_ACTOR, ANY_VERB,
     "{actor} worked as the leader[ of term {token}] at {at}[, while {b.object} had led[ in term {b.token}] since "
     "{b.at}]"},
    {INV_NO_STALE_WRITE, ANY_VERB,
     "{did} [in term {token} at {at}[, after [{b.writer_of_same}|{b.did}] in term {b.token} at {b.at}]"
     "|at {at}, over what the later leader {b.writer} wrote at {b.at}|without a term at {at}]"},
    {INV_NO_ZOMBIE_WRITE, ANY_VERB,
     "{did}[ in term {token}] at {at}[, after {b.object} began to lead[ in term {b.token}] at {b.at}]"},
};

/* A write can be about any grant, so it counts only in a file that has no other. */
static bool is_about_leaders(const struct facts *f)
{
    const struct roster *p = f->run == NULL ? NULL : &f->run->model.roster;
    return p != NULL && p->leadership != 0 &&
           ((n_grantable(p) == 1 && f->run->model.served == NULL) ||
            f->v->resource == p->locks[p->leadership - 1].name);
}

static bool fits(uint16_t verb, const struct record *r) { return verb == ANY_VERB || (r != NULL && r->verb == verb); }

static bool writes_the_same(const struct record *a, const struct record *b)
{
    return (a->verb == V_COMMITS || a->verb == V_REMOVES) && a->verb == b->verb && a->actor == b->actor &&
           a->tag[COMMITS_KEY] == b->tag[COMMITS_KEY] && a->field[COMMITS_KEY] == b->field[COMMITS_KEY];
}

/* The lease of a protocol lock is the client's own count. */
static bool is_of_protocol(const struct facts *f)
{
    for (uint32_t i = 0; f->run != NULL && i < f->run->model.n_locks; i++)
        if (f->run->model.locks[i].name == f->v->resource)
            return is_held_at_client(&f->run->model, i);
    return false;
}

/* When the holder of the earlier grant was told that it had lost the lock. NULL: not before the violation. */
static const struct record *loss_learned(const struct facts *f, const struct record *grant)
{
    for (const struct record *r = grant; is_of_protocol(f) && r < f->a; r++)
        if (r->verb == V_DOUBTS && r->actor == grant->object && r->object == grant->actor)
            return r;
    return NULL;
}

/* 0: the violation is not about a semaphore, or its run is not at hand. */
static unsigned permits_of(const struct facts *f)
{
    for (uint32_t i = 0; f->run != NULL && i < f->run->model.n_locks; i++)
        if (f->run->model.locks[i].name == f->v->resource && is_semaphore(&f->run->model, i))
            return f->run->model.locks[i].permits;
    return 0;
}

/* Whether a read of a served key gave a value that no client had sent to it. */
static bool is_unwritten(const struct facts *f, const struct record *read)
{
    if (f->run == NULL || read->verb != V_GETS || read->tag[GETS_VALUE] == TAG_NONE)
        return false;
    uint32_t n = 0;
    for (const struct record *r = sim_trace(f->run->sim, &n); r < read; r++)
        if (r->verb == V_WRITES && r->object == f->v->resource &&
            value_equal(f->plan->names, field_value(r, WRITES_VALUE), field_value(read, GETS_VALUE)))
            return false;
    const struct model_plan *p = &f->run->model;
    for (uint32_t i = 0; i < p->n_registers; i++)
        if (p->registers[i].name == f->v->resource)
            return is_served(p, p->stores[p->registers[i].store].service);
    return false;
}

static void fill(struct text *t, const struct facts *f, const char *text, const struct record *r);

static bool add_phrase(struct text *t, const struct facts *f, const char *word, const struct record *r)
{
    bool known = false;
    for (size_t i = 0; i < sizeof phrases / sizeof *phrases; i++) {
        if (strcmp(phrases[i].word, word) != 0)
            continue;
        known = true;
        if (fits(phrases[i].verb, r)) {
            fill(t, f, phrases[i].text, r);
            break;
        }
    }
    return known;
}

static bool add_word(struct text *t, const void *context, const char *word, const struct record *r)
{
    const struct facts *f = context;
    if (strcmp(word, "node") == 0)
        SAY(t, "{:name}", f->plan, f->v->node);
    else if (strcmp(word, "resource") == 0)
        SAY(t, "{:name}", f->plan, f->v->resource);
    else if (strcmp(word, "effect") == 0)
        verdict_effect(t, f->plan, r);
    else if (strcmp(word, "lasting_key") == 0)
        SAY(t, "[?[{key}]]", f->plan, r, effect_key_counts(r));
    else if (strcmp(word, "shortened") == 0)
        SAY(t, "[?shortened]", f->run != NULL && lease_shortened(f->run, r));
    else if (strcmp(word, "counting_client") == 0)
        SAY(t, "[?{object}]", f->plan, r, is_of_protocol(f));
    else if (strcmp(word, "loss_learned") == 0)
        SAY(t, "[{at}]", f->plan, loss_learned(f, r));
    else if (strcmp(word, "unwritten") == 0)
        SAY(t, "[?nobody had written that value]", is_unwritten(f, r));
    else if (strcmp(word, "permits") == 0)
        SAY(t, "[?{}]", permits_of(f) > 0, permits_of(f));
    else if (strcmp(word, "writer_of_same") == 0)
        SAY(t, "[?{object}]", f->plan, r, writes_the_same(f->a, r));
    else if (strcmp(word, "newer_token") == 0)
        SAY(t, "[?[{token}]]", f->plan, r, r->field[COMMITS_TOKEN] > f->a->field[COMMITS_TOKEN]);
    else if (strcmp(word, "index") == 0)
        SAY(t, "[{}]", f->plan, line_field(f->plan, r, "at"));
    else if (strcmp(word, "earlier_start") == 0)
        SAY(t, "[?, before its restart]", r->actor == f->a->actor && r->start != f->a->start);
    else if (strcmp(word, "step_line") == 0)
        SAY(t, "[?{}]", r->line != 0, r->line);
    else if (strcmp(word, "condition") == 0)
        SAY(t, "{}", false_condition(f->plan, r));
    else if (strcmp(word, "died") == 0)
        SAY(t, "[?died in its C code]", r->verb == V_DIES);
    else if (strcmp(word, "death") == 0)
        SAY(t, "{}", f->run == NULL ? (struct text){0} : native_words(&f->run->model, r));
    else if (strcmp(word, "variables") == 0)
        SAY(t, "{}", f->run == NULL ? (struct text){0} : false_variables(&f->run->model, r));
    else
        return add_phrase(t, f, word, r);
    return true;
}

static void fill(struct text *t, const struct facts *f, const char *text, const struct record *r)
{
    struct vocabulary words = {add_word, f};
    SAY(t, text, f->plan, r, f->b, words);
}

static void tell(struct text *t, const struct facts *f)
{
    ASSERT(f->v->invariant < INVARIANTS);
    ASSERT(f->a != NULL);
    for (size_t i = 0; i < sizeof leader_sentences / sizeof *leader_sentences && is_about_leaders(f); i++) {
        if (leader_sentences[i].rule == f->v->invariant && fits(leader_sentences[i].verb, f->a)) {
            fill(t, f, leader_sentences[i].text, f->a);
            return;
        }
    }
    const struct sentence *s = rule_table[f->v->invariant]->says;
    while (!fits(s->verb, f->a) || !fits(s->earlier_verb, f->b))
        s++;
    fill(t, f, s->text, f->a);
}

void verdict_result(struct text *t, const struct sim_plan *plan, const struct violation *v, const struct record *a)
{
    const char *result = v->invariant < INVARIANTS ? rule_table[v->invariant]->result : "the rule {object} broke";
    fill(t, &(struct facts){plan, v, a, NULL, NULL}, result, a);
}

void verdict_words(struct text *t, const struct sim_plan *plan, const struct violation *v, const struct record *a,
                   const struct record *b)
{
    tell(t, &(struct facts){plan, v, a, b, NULL});
}

struct text assumed_lock_text(const struct model_plan *p, struct assumed_lock a, const char *words)
{
    const bool is_sorted = a.line[0] < a.line[1];
    const uint32_t first = a.line[!is_sorted], last = a.line[is_sorted];
    const name_id lock = resource_name(p, a.resource);
    bool can_name = is_lock(p, a.resource) && !is_leadership(p, a.resource);
    for (const struct instr *k = p->code; k < p->code + p->n_code; k++)
        if ((k->line == first || k->line == last) && k->flags & WRITE_TOKEN_EXPR)
            can_name = false;
    return PHRASE(words,
                  NAMED("writes", PHRASE("the [?writes in lines {} and {} are|write in line {} is]",
                                         first != 0 && first != last, first, last, last)),
                  NAMED("line", PHRASE("{}", last)), NAMED("lock", PHRASE("{:name}", p->sim, lock)),
                  NAMED("for", PHRASE("[?for {:name}]", p->sim, can_name, lock)));
}

struct text left_out_text(const struct model_plan *p, struct assumed_lock a)
{
    if (a.is_missing)
        return assumed_lock_text(p, a,
                                 "a worker without {lock} runs line {line} too. If that is meant, add `for none`");
    return assumed_lock_text(p, a,
                             "an old holder overwrites newer data if {writes} under {lock}, but nothing in the file "
                             "shows that. If so, [add `{for}` there|let that thread read a `my.` variable that the "
                             "holder sets]; if not, add `for none`");
}

void verdict_advice(struct text *t, const struct run *r, const struct violation *v)
{
    uint32_t n;
    const struct model_plan *p = &r->model;
    const struct record *write = &sim_trace(r->sim, &n)[v->record - 1];
    if (v->invariant == INV_EFFECT_ONCE && !effect_key_counts(write))
        SAY(t, "[; the key {key} does not count, because it can differ between attempts]", p->sim, write);
    if (v->invariant != INV_NO_STALE_WRITE)
        return;
    if (lock_is_assumed(query_assumed(r->sim)))
        SAY(t, "; {}",
            assumed_lock_text(
                p, query_assumed(r->sim),
                "this assumes that {writes} under {lock}: [if so, add `{for}` there; ]if not, add `for none`"));
    else if (line_has(&p->roster, write->line, LINE_TESTS_OLD_VALUE) &&
             !line_has(&p->roster, write->line, LINE_HAS_FOR))
        SAY(t, "; if the `where` in line {} makes a late write harmless, add `for none` there", write->line);
}

void verdict_sentence(struct text *t, const struct run *r, const struct violation *v)
{
    uint32_t n;
    const struct record *records = sim_trace(r->sim, &n);
    if (RULES_OF_RESULTS >> v->invariant & 1) {
        SAY(t, "{}", result_sentence(r));
        return;
    }
    ASSERT(v->record > 0 && v->record <= n);
    ASSERT(v->other < v->record);
    if (v->invariant >= INVARIANTS) {
        outcome_breach(t, r, v);
        return;
    }
    uint32_t other = explain_conflict(r, v);
    tell(t, &(struct facts){&r->c->sim, v, &records[v->record - 1], other > 0 ? &records[other - 1] : NULL, r});
    verdict_advice(t, r, v);
}
