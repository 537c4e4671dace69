/* SPDX-License-Identifier: MIT
 *
 * looking_limits.c - what a search says that it has left out: see looking.h.
 */
#include "reports/cli/looking.h"
#include "reports/text/json.h"
#include "reports/text/template.h"
#include "reports/verdict/reason.h"

#define LINES_MAX 256

static const char *const old_leader_note =
    "an old leader may overlap with a newer term. That is a failure only if it does harm, or if both still lead after "
    "the faults. To find every overlap, use --find single-holder";

/* A search checks rules and `always` lines. Other expectations describe one run. */
struct unchecked {
    uint32_t line[LINES_MAX], n; /* those with `at end:` */
    bool others;
};

struct text bounds_text(struct space_bounds b)
{
    return PHRASE("{#possible fault|possible faults}[? of up to {:duration}]", b.faults, b.longest > 0, b.longest);
}

static struct unchecked unchecked_of(struct text *t, const struct target *target)
{
    struct unchecked u = {.n = 0};
    struct compiled *c = target_as_written(target);
    t->failed |= c == NULL;
    for (uint32_t i = 0; c != NULL && i < c->n_expectations; i++) {
        const struct expectation *e = &c->expectations[i];
        u.others |= e->when != EXPECT_END && e->when != EXPECT_ALWAYS;
        if (e->when == EXPECT_END && u.n < LINES_MAX && (u.n == 0 || u.line[u.n - 1] != e->line))
            u.line[u.n++] = e->line;
    }
    if (c != NULL)
        compiled_free(c);
    return u;
}

void looking_add_first_limits(struct text *t, const struct target *target)
{
    const struct unchecked u = unchecked_of(t, target);
    bool unbounded = target->sp->unbounded;
    SAY(t, "[? (faults[? without `up to`] last up to {:duration}]", unbounded, target->sp->said, target->sp->longest);
    SAY(t, "[?[?; | (]line[?s] ]", u.n > 0, unbounded, u.n > 1);
    for (uint32_t i = 0; i < u.n; i++)
        SAY(t, "[?[? and |, ]]{}", i > 0, i + 1 == u.n, u.line[i]);
    SAY(t, "[? [?were|was] not checked][?)]", u.n > 0, u.n > 1, u.n > 0 || unbounded);
}

static void note_simplified(void *case_name, const char *protocol, const char *text)
{
    (void)text;
    answer_add(ANSWER_NOTE, *(const char **)case_name,
               PHRASE("the model of {:shown} is simplified; `fencepost list {:shown}` says how", protocol, protocol));
}

static void answer_unused(const struct target *target)
{
    const struct compiled *c = target->sp->whole;
    if (c->model.n_sends == 0 && c->model.leadership == 0 && c->model.decisions == 0)
        return;
    struct run *r = run_case(c, NULL);
    if (r == NULL)
        return;
    answer_add(ANSWER_NOTE, target->name, reason_dropped_messages(r));
    if (reason_nobody_led(r))
        answer_add(ANSWER_NOTE, target->name, PHRASE("without further faults, no node reaches a `lead` step"));
    if (reason_nobody_decided(r))
        answer_add(ANSWER_NOTE, target->name, PHRASE("without further faults, no node decides anything"));
    run_free(r);
}

static void answer_limits(const struct target *target, const struct unchecked *u)
{
    const struct space *sp = target->sp;
    const char *name = target->name;
    answer_add(ANSWER_TRIED, name,
               PHRASE("[?the faults of the `may` lines|all kinds of fault but a lost disk][?, up to {:duration} long]",
                      sp->said, sp->said && sp->bounds.longest > 0, sp->bounds.longest));
    answer_add(
        ANSWER_TRIED, name,
        PHRASE("[?runs up to {:duration}, the file's `until`]", sp->c.sim.horizon != NS_NEVER, sp->bounds.horizon));
    answer_add(
        ANSWER_TRIED, name,
        PHRASE("[?at most {#fault|faults} in a run, as the file says]", sp->at_most < SCHEDULE_MAX, sp->at_most));
    answer_add(ANSWER_NOT_TRIED, name, PHRASE("other orders of simultaneous events"));
    answer_add(ANSWER_NOT_CHECKED, name, PHRASE("[?expectations at a time or after an event]", u->others));
    scenario_simplified(target->scenario, note_simplified, &name);
    answer_unused(target);
    answer_add(ANSWER_NOTE, name, PHRASE("[?{}]", sp->ahead != NULL, old_leader_note));
}

void looking_add_limits(struct text *t, const struct target *target)
{
    const struct space *sp = target->sp;
    const struct unchecked u = unchecked_of(t, target);
    answer_limits(target, &u);
    SAY(t, "  The search chose from {} [?(the `may` lines)|(all but `losing everything`)].", bounds_text(sp->bounds),
        sp->said);
    SAY(t, "[? For longer ones, write `may ... up to`.]\n", sp->unbounded);
    SAY(t, "[?  Each run ended by {:duration}, the file's `until`.\n]", sp->c.sim.horizon != NS_NEVER,
        sp->bounds.horizon);
    text_add(t, "  It did not reorder events that happen at the same instant.\n");
    SAY(t, "[?  Note: {}.\n]", sp->ahead != NULL, old_leader_note);
    if (u.n > 0)
        SAY(t,
            "  To have an `at end:` line checked, [?take away the names of cases before it|indent it below a line "
            "like: rule NAME \"what must hold\"]\n",
            scenario_language(target->scenario) > 1);
    if (u.others)
        text_add(t, "  It did not check expectations at a time or after an event, which describe one run.\n");
    reason_add_simplified(t, target->scenario);
}

void looking_json_limits(struct text *t, const struct target *target)
{
    const struct unchecked u = unchecked_of(t, target);
    JSON_FIELDS(t, "longest_ns", target->sp->bounds.longest);
    if (target->sp->ahead != NULL)
        JSON_FIELDS(t, "note", old_leader_note);
    json_open(t, "unchecked_lines", '[');
    for (uint32_t i = 0; i < u.n; i++)
        JSON_ITEMS(t, u.line[i]);
    text_char(t, ']');
}
