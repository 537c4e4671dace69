/* SPDX-License-Identifier: MIT
 *
 * custom_lock.c - declares `lock NAME custom`, a lock whose algorithm the file or a protocol spells out.
 *
 * Its *sections* are the blocks `to acquire:`, `to renew:` and `to release:`. This file reads the options, and notes
 * the sections' lines for programs/sections.c to compile later. It also scans their tokens for what must be known
 * earlier: whether the lock gives fencing tokens, and their longest duration, which is the default for `ttl`.
 */
#include "scenarios/src/language/declarations/declarations.h"

#define DEFAULT_RETRY NS_PER_S
#define DEFAULT_TTL (30 * NS_PER_S)

const char *const section_words[SECTIONS] = {"", "acquire", "renew", "release"};

void visit_sections(struct compile *c, uint16_t lock, step_visit visit, void *context)
{
    if (lock_is_custom(c, lock))
        visit_steps(c, c->custom[lock].line + 1, line_at(c, c->custom[lock].line)->end, visit, context);
}

static void take_readers(struct compile *c, struct lock_plan *lock)
{
    need_word(c, "on");
    lock->shares = 1;
}

static void take_unanswered(struct compile *c, struct lock_plan *lock)
{
    need_word(c, "fail");
    lock->timeout_fails = 1;
}

static void take_options(struct compile *c, struct lock_plan *lock)
{
    static const char *const words[] = {"retry", "renew", "ttl", "unanswered"};
    uint32_t seen = 0;
    while (!c->bad && c->t->kind != T_END) {
        option_once(c, words, 4, &seen);
        if (take_word(c, "retry"))
            lock->retry = take_duration(c, 1);
        else if (take_word(c, "renew"))
            lock->renew = take_duration(c, 1);
        else if (take_word(c, "ttl"))
            lock->ttl = take_duration(c, 1);
        else if (take_word(c, "unanswered"))
            take_unanswered(c, lock);
        else if (take_word(c, "readers"))
            take_readers(c, lock);
        else if (at_word(c, "permits") || at_word(c, "reentrant"))
            complain(c, c->t, "a custom lock says this where it grants, as in 'hold for 30s %s'",
                     at_word(c, "permits") ? "permits 3" : "counted");
        else if (c->t->kind == T_WORD)
            complain_unknown(c, c->t, "option of a custom lock", words, 4);
        else
            complain_expected(c, "'retry', 'renew' or 'ttl'");
    }
}

static void find_section(struct compile *c, void *above)
{
    struct custom_lock *custom = above;
    uint32_t section = SECTION_ACQUIRE;
    if (!take_word(c, "to") || c->t->kind != T_WORD)
        complain_expected(c, "'to acquire:', 'to renew:' or 'to release:'");
    while (section < SECTIONS && !at_word(c, section_words[section]))
        section++;
    if (section == SECTIONS)
        complain_unknown(c, c->t, "section of a lock", section_words + 1, SECTIONS - 1);
    else if (custom->section[section] != 0)
        complain(c, c->t, "'to %s' appears twice; remove one", c->t->text);
    else
        custom->section[section] = (uint32_t)(c->line - line_at(c, 0));
    c->broken = c->broken || c->bad;
}

/* What the sections contain: a `hold` with a token, a `hold for`, the word `shared`, and their longest duration. */
struct survey {
    bool token, timed, shared;
    ns longest;
};

static void survey_step(struct compile *c, const struct token *step, void *context)
{
    struct survey *s = context;
    bool holds = token_is(step, "hold");
    s->timed = s->timed || (holds && token_is(step + 1, "for"));
    for (c->t = step + 1; c->t->kind != T_END; c->t++) {
        const struct token *literal = peek_literal(c);
        if (literal != NULL && literal->kind == T_DURATION && literal->value > s->longest)
            s->longest = literal->value;
        s->shared = s->shared || token_is(c->t, "shared");
        s->token = s->token || (holds && token_is(c->t, "token") && c->t[-1].kind != T_DOT);
    }
}

void declare_custom_lock(struct compile *c, uint16_t number)
{
    struct lock_plan *lock = &c->locks.row[number];
    struct custom_lock *custom = &c->custom[number];
    const struct line *line = c->line;
    const struct token *start = line_start(c->s, line);
    struct survey survey = {0};
    custom->line = (uint32_t)(line - line_at(c, 0));
    lock->retry = DEFAULT_RETRY;
    lock->ttl = 0;
    /* Skips `lock NAME custom`; only this line has options. */
    for (c->t = start; c->t < start + 3 && c->t->kind != T_END;)
        c->t++;
    take_options(c, lock);
    statements_below(c, line, find_section, custom);
    if (custom->section[SECTION_ACQUIRE] == 0 && !c->broken)
        complain(c, start, "a custom lock needs 'to acquire:' and its steps, indented below this line");
    visit_sections(c, number, survey_step, &survey);
    if (lock->shares && !survey.shared)
        complain(c, start + 1,
                 "a program asks for a shared grant of this lock, but its steps treat all grants alike; "
                 "tell them apart with 'if shared:'");
    custom->timed = survey.timed;
    lock->tokenless = !survey.token;
    lock->renews = custom->section[SECTION_RENEW] != 0;
    if (lock->ttl == 0)
        lock->ttl = survey.longest > 0 ? survey.longest : DEFAULT_TTL;
    ns patience = LEASES_OF_PATIENCE * ((survey.longest > lock->ttl ? survey.longest : lock->ttl) + lock->retry);
    c->patience = patience > c->patience ? patience : c->patience;
}
