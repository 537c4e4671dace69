/* SPDX-License-Identifier: MIT
 *
 * saved.c - stable keys and names for saved searches (saved.h). A *culprit* is what broke, and at which node.
 *
 * Format 5 of saved searches stored numbers. The old_* lists freeze what those numbers meant, so that such files still
 * load and their keys still match.
 */
#include "fuzz/saved/saved.h"

#include <stdio.h>
#include <string.h>

#include "fuzz/schedules/found.h"

/* What the numbers of format 5 mean. Never change these lists: a new word needs no entry here. */
/* clang-format off */
static const char *const old_rules[] = {
    "no-stale-write", "no-lost-update", "no-lost-ack", "owner-completes", "final-stays-final", "no-lost-job",
    "effect-once", "linearizable", "single-grant", "token-order", "one-vote", "one-leader-per-term",
    "no-early-regrant", "owner-releases", "single-claim", "owner-extends", "single-primary", "single-holder",
    "single-actor", "no-zombie-write", "progress"};
static const char *const old_fixed_names[] = {
    "net", "unsynced", "everything", "none", "ask", "grant", "turn", "queued", "refusal", "renew", "extended",
    "release", "freed", "read", "value", "write", "written", "delete", "fence", "ping", "pong", "vote", "claim",
    "job", "heartbeat", "complete", "finished", "fail", "returned", "enqueue", "added", "reap", "list", "verdict",
    "requeue", "update", "insert", "changed", "row", "failed", "expired", "operator", "enqueued", "stale-token",
    "quorum-lost", "lease-lost", "zombie", "timeout", "unreachable", "conflict", "not-holder", "refused"};
static const char *const old_kinds[] = {
    "pause", "pause-thread", "suspend", "crash", "crash-losing-everything", "slow", "partition", "cut", "delay",
    "drop", "duplicate", "reorder", "jump-ahead", "jump-back", "drift-fast", "drift-slow", "slew"};
static const char *const old_phases[] = {
    "idle", "acquiring", "claiming", "in-line", "holding", "working", "between-check-and-act", "write-in-flight",
    "reading", "renewing", "past-its-lease", "releasing", "holding-a-job", "working-on-a-job", "after-an-effect",
    "heartbeating", "completing", "failing", "reaping", "enqueueing", "updating-a-row", "at-rest", "granting",
    "grant-on-its-way", "lease-running", "job-running", "extending", "ending-a-grant", "lease-over", "line-waiting",
    "voting", "vote-running", "committing", "guarding", "judging", "changing-a-row", "ask", "grant", "vote", "turn",
    "renewal", "extension", "report", "receipt", "write", "written", "read", "value", "verdict", "refusal", "enqueue",
    "statement", "changed", "no-lease", "own-lease", "given-lease", "lease-on-another-clock"};
/* clang-format on */

#define LENGTH(list) ((uint32_t)(sizeof(list) / sizeof *(list)))
#define OLD_CELLS (LENGTH(old_kinds) * LENGTH(old_phases))
#define ERROR_WORD "!error" /* no rule can have this name */
#define OLD_REACHED (UINT32_C(1) << 24)

static uint32_t index_of(const char *name, const char *const *list, uint32_t n)
{
    for (uint32_t i = 0; i < n; i++)
        if (strcmp(list[i], name) == 0)
            return i;
    return NONE32;
}

/* --- keys: an old word keeps its old bit, so that old keys still match. A newer word counts by its hash --- */

uint64_t saved_rules_key(uint64_t wanted)
{
    uint64_t key = wanted & ALWAYS_WANTED;
    bool all_rules = key != 0; /* a search for all rules stays the same search when a rule is added */
    if (all_rules || wanted >> INV_RIGHT_RESULT & 1) /* right-result stands for the rules that were parts of it */
        wanted &= ~RULES_OF_BAD_ENDS | RULE_BIT(INV_RIGHT_RESULT);
    key ^= (wanted & ~(ALWAYS_WANTED | ERRORS_WANTED)) >>
           INVARIANTS << 32; /* the file's own rules, by their place in the file */
    for (uint32_t i = 0; i < INVARIANTS; i++) {
        if (!(wanted >> i & 1))
            continue;
        uint32_t old = index_of(invariant_table[i].name, old_rules, LENGTH(old_rules));
        if (old != NONE32)
            key ^= UINT64_C(1) << old;
        else if (!all_rules || signs_among(RULE_BIT(i)) != 0)
            key ^= hash_text(invariant_table[i].name);
    }
    return key;
}

uint64_t saved_situations_key(uint64_t key, const struct situation_set *set)
{
    uint64_t words[(OLD_CELLS + 63) / 64] = {0};
    for (uint32_t i = 0; i < SITUATION_CELLS; i++) {
        if (!situation_has(set, i))
            continue;
        uint32_t kind = index_of(situation_kind_table[situation_kind_of(i)].name, old_kinds, LENGTH(old_kinds));
        uint32_t phase = index_of(situation_phase_table[situation_phase_of(i)].name, old_phases, LENGTH(old_phases));
        if (kind == NONE32 || phase == NONE32) {
            key ^= hash_text(situation_name(i));
        } else {
            uint32_t old = kind * LENGTH(old_phases) + phase;
            words[old / 64] |= UINT64_C(1) << old % 64;
        }
    }
    for (uint32_t i = 0; i < LENGTH(words); i++)
        key = hash_step(key, words[i]);
    return key;
}

/* --- culprits by name --- */

void saved_write_culprit(struct text *l, const struct space *sp, struct culprit c)
{
    lines_word(l, is_error(c) ? ERROR_WORD : culprit_name(sp, c));
    if (c.invariant >= RULES && !is_reached(c))
        lines_u64(l, c.invariant - (is_error(c) ? FAILS : RULES));
    lines_word(l, c.node == NONE16 ? "-" : sp->names.text[c.node]);
}

static uint32_t always_line(struct reading *r, const struct space *sp, uint32_t index)
{
    r->bad |= index >= sp->c.n_expectations;
    return RULES + index;
}

static uint32_t rule_or_situation(struct reading *r, const struct space *sp, const char *name)
{
    uint32_t rule = rule_named(&sp->c.model, name);
    if (rule != NONE32)
        return rule;
    uint32_t cell = situation_find(name);
    r->bad |= cell == NONE32;
    return REACHED + cell;
}

static name_id read_node(struct reading *r, const struct space *sp)
{
    if (reading_is(r, "-"))
        return NONE16;
    for (uint32_t i = 0; i < sp->names.n; i++)
        if (reading_is(r, sp->names.text[i]))
            return (name_id)i;
    r->bad = true;
    return NONE16;
}

struct culprit saved_read_culprit(struct reading *r, const struct space *sp)
{
    struct culprit c;
    if (reading_is(r, "always")) {
        c.invariant = always_line(r, sp, (uint32_t)reading_u64(r, UINT32_MAX));
    } else if (reading_is(r, ERROR_WORD)) {
        c.invariant = FAILS + (uint32_t)reading_u64(r, REACHED - FAILS - 1);
    } else {
        char name[96] = "";
        size_t n;
        const char *word = reading_word(r, &n);
        memcpy(name, word, n < sizeof name ? n : 0);
        c.invariant = rule_or_situation(r, sp, name);
    }
    c.node = read_node(r, sp);
    return c;
}

/* --- culprits of format 5 --- */

/* Format 5 numbers its fixed names first, then the other names of the file in the order of their first use. */
static const char *old_name(const struct space *sp, uint32_t number)
{
    uint32_t next = LENGTH(old_fixed_names);
    if (number < next)
        return old_fixed_names[number];
    for (uint32_t i = 0; i < sp->c.n_used_names; i++)
        if (index_of(sp->c.used_names[i], old_fixed_names, LENGTH(old_fixed_names)) == NONE32 && next++ == number)
            return sp->c.used_names[i];
    return NULL;
}

struct culprit saved_read_numbered_culprit(struct reading *r, const struct space *sp)
{
    uint32_t rule = (uint32_t)reading_u64(r, OLD_REACHED + OLD_CELLS - 1);
    uint32_t node = (uint32_t)reading_u64(r, NONE16);
    struct culprit c = {.node = NONE16};
    if (rule < LENGTH(old_rules)) {
        c.invariant = rule_or_situation(r, sp, old_rules[rule]);
    } else if (rule < OLD_REACHED) {
        c.invariant = always_line(r, sp, rule - LENGTH(old_rules));
    } else {
        char name[96];
        uint32_t cell = rule - OLD_REACHED;
        (void)snprintf(name, sizeof name, "%s:%s", old_kinds[cell / LENGTH(old_phases)],
                       old_phases[cell % LENGTH(old_phases)]);
        c.invariant = rule_or_situation(r, sp, name);
    }
    if (node != NONE16) {
        const char *name = old_name(sp, node);
        c.node = name == NULL ? NONE16 : (name_id)index_of(name, sp->names.text, sp->names.n);
        r->bad |= c.node == NONE16;
    }
    return c;
}

void saved_write_versions(struct text *l, const char *word, struct saved_versions v)
{
    lines_word(l, word);
    lines_u64(l, v.format);
    if (v.judge > 0) {
        lines_word(l, "judge");
        lines_u64(l, v.judge);
    }
    lines_line(l);
}

struct saved_versions saved_read_versions(struct reading *r, const char *word)
{
    reading_line(r, word);
    struct saved_versions v = {.format = reading_u64(r, UINT64_MAX)};
    if (reading_more(r) && reading_is(r, "judge"))
        v.judge = reading_u64(r, UINT64_MAX);
    reading_line_over(r);
    return v;
}
