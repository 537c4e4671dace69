/* SPDX-License-Identifier: MIT
 *
 * explain.c - see explain.h: the list of lines, the commands, and the words that all parts use.
 */
#include "reports/explain/explain.h"

#include <stdlib.h>
#include <string.h>

#include "reports/explain/explain_part.h"
#include "reports/export/trace.h"
#include "reports/text/line.h"
#include "reports/text/template.h"
#include "reports/verdict/event_words.h"

const char *const told_part_name[TOLD_PARTS] = {
#define X(id, name, heading) name,
    TOLD_PARTS_TABLE(X)
#undef X
};

const char *telling_heading(const struct telling *k, enum told_part part)
{
    static const char *const heading[TOLD_PARTS] = {
#define X(id, name, heading) heading,
        TOLD_PARTS_TABLE(X)
#undef X
    };
    static const char *const of_others[TOLD_PARTS] = {
        [TOLD_RULE] = "The result", [TOLD_FAULTS] = "Which faults happened", [TOLD_GATES] = "What the safeguards did"};
    bool broke = k->x->what == EXPLAINED_RULE || k->x->what == EXPLAINED_ALWAYS;
    if (k->x->what == EXPLAINED_HOLDS && part == TOLD_CHAIN)
        return "What was stopped";
    return broke || of_others[part] == NULL ? heading[part] : of_others[part];
}

/* The faults of --only stand behind the last line of the file. */
struct text told_line(const struct telling *k, uint32_t line)
{
    uint32_t added = 0, lines = 0;
    for (uint32_t i = 0; i < k->o->n_only; i++)
        added += strcmp(k->o->only[i], REVISION_NONE) != 0;
    for (size_t i = 0; added > 0 && i < k->file->n; i++)
        lines += k->file->source[i] == '\n';
    if (added == 0 || line + added <= lines)
        return PHRASE("line {}", line);
    return PHRASE("[?fault {}|the fault] of --only", added > 1, line + added - lines);
}

/* --- lines ------------------------------------------------------------------------------------- */

struct told *telling_add(struct telling *k, enum told_part part, enum told_kind kind)
{
    struct told *row = LIST_ADD(&k->arena, k);
    *row = (struct told){.part = (uint16_t)part,
                         .kind = (uint16_t)kind,
                         .is_detail = part == TOLD_FAULTS && kind == TOLD_TRY,
                         .case_index = k->x->case_index};
    if (row == &k->spare)
        k->failed = row->words.failed = row->command.failed = row->event.failed = row->source.failed = true;
    return row;
}

/* The command line's change and another: the second counts. */
static void add_change(struct options *o, const struct scenario *s, const struct change *c)
{
    front_turn_gates(o, s, c->without, c->put_back);
    for (uint32_t i = 0; i < c->n; i++) {
        uint32_t at = 0;
        while (at < o->n_revisions && o->revision[at].line != c->revision[i].line)
            at++;
        if (at == REVISIONS_MAX)
            return;
        o->revision[at] = c->revision[i];
        o->n_revisions += at == o->n_revisions;
    }
}

static void add_command(struct text *t, const struct telling *k, const struct change *change, uint32_t case_index)
{
    struct options *o = malloc(sizeof *o);
    if (o == NULL) {
        t->failed = true;
        return;
    }
    *o = *k->o;
    add_change(o, k->x->scenario, change);
    front_add_command(t, k->program, "run", o, scenario_case_name(k->x->scenario, case_index), k->file->path);
    free(o);
}

struct told *telling_add_replay(struct telling *k, enum told_part part, enum told_kind kind, const struct replayed *r,
                                uint32_t case_index)
{
    struct told *row = telling_add(k, part, kind);
    row->replay = r;
    row->number = ++k->n_commands;
    row->case_index = case_index;
    add_command(&row->command, k, &r->change, case_index);
    return row;
}

struct text *telling_detail(struct telling *k, enum told_part part, const struct replayed *r, bool is_detail)
{
    struct told *row = r == NULL ? telling_add(k, part, TOLD_SENTENCE)
                                 : telling_add_replay(k, part, TOLD_SENTENCE, r, k->x->case_index);
    row->is_detail = is_detail;
    return &row->words;
}

struct text *telling_sentence(struct telling *k, enum told_part part, const struct replayed *r)
{
    return telling_detail(k, part, r, part == TOLD_BELIEFS || part == TOLD_FAULTS || part == TOLD_NEAREST);
}

/* --- words ---------------------------------------------------------------------------------------- */

struct diagnosis told_diagnosis(const struct explanation *x)
{
    const bool has_failed = x->run->judgement.severity >= SEVERITY_HALF_DONE;
    return has_failed && x->diagnosis.rule != NONE32 ? x->diagnosis : (struct diagnosis){.rule = NONE32};
}

/* JSON has the syntax of the trace, which programs parse. */
struct text told_event(const struct telling *k, const struct record *r)
{
    if (k->o->format == FORMAT_JSON)
        return PHRASE("{event}", &k->x->c->sim, r);
    return event_words(k->x->run, r);
}

static struct text rule_name(const struct explanation *x, uint32_t invariant)
{
    if (invariant < RULES)
        return PHRASE("{}", rule_of(&x->c->model, invariant)->name);
    return PHRASE("the `always` of line {}", x->c->expectations[invariant - RULES].line);
}

struct text told_outcome(const struct explanation *x, const struct replayed *r)
{
    switch (r->end) {
    case REPLAY_HOLDS: return PHRASE("the run holds");
    case REPLAY_NO_END: return PHRASE("the run stops at an error or a limit");
    case REPLAY_LONG: return PHRASE("the run takes too long, so it is undecided");
    case REPLAY_IMPOSSIBLE: return PHRASE("the case cannot run");
    case REPLAY_UNASKED: return PHRASE("the run was not tried");
    default: break;
    }
    return PHRASE("[{:shown}|the run] violates {rule} at {:time}", r->invariant < INVARIANTS ? r->node : NULL,
                  NAMED("rule", rule_name(x, r->invariant)), r->at);
}

/* --- all of it ------------------------------------------------------------------------------------- */

static void note_failures(struct telling *k)
{
    k->failed |= k->arena.failed;
    for (uint32_t i = 0; i < k->n; i++)
        k->failed |= k->row[i].words.failed || k->row[i].command.failed || k->row[i].event.failed ||
                     k->row[i].source.failed;
}

void telling_make(struct telling *k, const struct explanation *x, const struct outcome_file *file,
                  const struct options *o, const char *program, bool is_brief)
{
    *k = (struct telling){.x = x, .file = file, .o = o, .program = program, .is_brief = is_brief};
    struct reason reason = {0};
    if (x->what == EXPLAINED_HOLDS)
        reason_make(&reason, file, x->run);
    else if (x->what == EXPLAINED_RULE)
        reason_read_trace(&reason, x->run);
    tell_cause(k);
    tell_story(k, &reason);
    tell_rule(k, &reason);
    reason_done(&k->story, &reason);
    k->failed |= k->verdict.failed || k->story.failed || k->cause.failed;
    tell_replicas(k);
    tell_chain(k);
    tell_beliefs(k);
    tell_faults(k);
    tell_nearest(k);
    tell_gates(k);
    note_failures(k);
}

void telling_free(struct telling *k)
{
    for (uint32_t i = 0; i < k->n; i++) {
        text_free(&k->row[i].words);
        text_free(&k->row[i].command);
        text_free(&k->row[i].event);
        text_free(&k->row[i].source);
    }
    text_free(&k->verdict);
    text_free(&k->cause);
    text_free(&k->story);
    arena_free(&k->arena);
    memset(k, 0, sizeof *k);
}

struct explanation *explain_as_asked(const struct loaded *l, uint32_t case_index, const struct options *o,
                                     enum explain_depth depth, struct diags *diags)
{
    const struct change change = {front_without(o, l->scenario),
                                  front_put_back(o, l->scenario),
                                  o->n_revisions,
                                  o->revision,
                                  o->n_only > 0,
                                  0,
                                  depth};
    return explain_new(l->written != NULL ? l->written : l->scenario, case_index, &change, diags);
}

bool explain_diagram(struct text *t, const struct loaded *l, uint32_t case_index, const struct options *o)
{
    static struct diags diags;
    struct telling k = {.x = NULL, .file = &l->file, .o = o};
    struct explanation *x = explain_as_asked(l, case_index, o, EXPLAIN_CHAIN, &diags);
    k.x = x;
    if (x != NULL && x->what != EXPLAINED_HOLDS)
        tell_chain(&k);
    struct story_line *line = arena_alloc(&k.arena, (k.n + 1) * sizeof *line);
    note_failures(&k);
    t->failed |= x == NULL || k.failed;
    bool drawn = !t->failed && k.n > 0;
    for (uint32_t i = 0; drawn && i < k.n; i++) {
        const struct told *row = &k.row[i];
        line[i] = (struct story_line){row->record, row->position, row->thread, row->at, &row->event, &row->words};
    }
    if (drawn)
        trace_export(t, &l->file, x->run, FORMAT_MERMAID, false, (struct story){line, k.n});
    telling_free(&k);
    explain_free(x);
    return drawn;
}
