/* SPDX-License-Identifier: MIT
 *
 * words.c - the table of words as `fencepost list` and the reference see it.
 */
#include "scenarios/src/language/syntax/words.h"

#include <string.h>

#include "scenarios/src/language/scenario.h"

#define ROW(name, group, built, handler, syntax, sentence, example) {name, group, built, syntax, sentence, example},
#define INNER(name, group, built, syntax, sentence, example) {name, group, built, syntax, sentence, example},
#define GATE(id, name, built, with, without)                                              \
    {name,                                                                                \
     WORDS_GATES,                                                                         \
     built,                                                                               \
     "case NAME with | without " name " ...",                                             \
     with "; without it: " without,                                                       \
     (id) == GATE_FENCE_FIRST ? "server db replicas 2\ncase other without " name " holds" \
                              : "case other without " name " holds"},
#define INVARIANT(id, row, name, kind, usual, raised, excused, holds_when, not_promised, if_served) \
    {name,                                                                                          \
     WORDS_INVARIANTS,                                                                              \
     1,                                                                                             \
     "case NAME ... violates " name,                                                                \
     holds_when "; not promised: " not_promised,                                                    \
     "case other violates " name},
#define ERROR(id, name, sentence) \
    {name, WORDS_ERRORS, 1, "on " name ": STEPS", sentence, "at end: expect not w1 failed " name},
/* `w1 holds leader` is a state, not a line of the trace: so the network's verb is shown with its own actor. */
#define VERB(id, name, sentence, flags, ...)                           \
    {name,                                                             \
     WORDS_VERBS,                                                      \
     ((flags)&VERB_NOTE) ? 0 : 1,                                      \
     ((flags)&VERB_BEFORE)  ? "before | after ACTOR " name " [OBJECT]" \
     : ((flags)&VERB_AFTER) ? "after ACTOR " name " [OBJECT]"          \
                            : "ACTOR " name " [OBJECT]",               \
     sentence,                                                         \
     (int)(id) == (int)V_HOLDS ? "at end: expect not net " name : "at end: expect not w1 " name},

static const struct word words[] = {TOP_WORDS(ROW) HEADER_WORDS(ROW) STEP_WORDS(ROW) FAULT_WORDS(ROW) MAY_WORDS(ROW)
                                        INNER_WORDS(INNER) GATE_TABLE(GATE) INVARIANT_TABLE(INVARIANT)
                                            ERROR_TABLE(ERROR) SIM_VERB_TABLE(VERB, VERB_FIELD_ID)
                                                MODEL_VERB_TABLE(VERB, VERB_FIELD_ID)};

const struct word *words_all(uint32_t *n)
{
    *n = sizeof words / sizeof *words;
    return words;
}

const char *word_group_name(enum word_group g)
{
    static const char *const names[WORD_GROUPS] = {[WORDS_LOCKS] = "locks",
                                                   [WORDS_STORES] = "stores",
                                                   [WORDS_QUEUES] = "queues",
                                                   [WORDS_TABLES] = "tables",
                                                   [WORDS_REPLICAS] = "replicas",
                                                   [WORDS_STEPS] = "steps",
                                                   [WORDS_FAULTS] = "faults",
                                                   [WORDS_GATES] = "gates",
                                                   [WORDS_INVARIANTS] = "invariants",
                                                   [WORDS_ERRORS] = "errors",
                                                   [WORDS_VERBS] = "verbs",
                                                   [WORDS_DEFAULTS] = "defaults",
                                                   [WORDS_LIMITS] = "limits",
                                                   [WORDS_DECLARATIONS] = "declarations",
                                                   [WORDS_EXPECTATIONS] = "expectations",
                                                   [WORDS_MAY] = "may"};
    ASSERT(g < WORD_GROUPS);
    return names[g];
}

const char *word_group_title(enum word_group g)
{
    return g == WORDS_GATES ? "safeguards" : g == WORDS_INVARIANTS ? "rules" : word_group_name(g);
}

const char *rule_kind_title(uint32_t rule)
{
#define X(id, row, name, kind, ...) kind,
    static const uint32_t kinds[] = {INVARIANT_TABLE(X)};
#undef X
    return invariant_kind_title(rule == INV_NO_LOCK_FOREVER ? INV_HARM : kinds[rule]);
}

bool word_shows_example(const struct word *w)
{
    return w->group != WORDS_GATES && w->group != WORDS_INVARIANTS && w->group != WORDS_ERRORS &&
           w->group != WORDS_VERBS && w->group != WORDS_DEFAULTS && w->group != WORDS_LIMITS &&
           strcmp(w->example, w->syntax) != 0;
}
