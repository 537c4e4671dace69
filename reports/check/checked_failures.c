/* SPDX-License-Identifier: MIT
 *
 * checked_failures.c - what `check`, `explain` and the pages call a design's failures, and their fixes.
 *
 *     Other failures: stale write (no fencing token) in line 10.
 *     Fix: Fencing tokens (`with store-token`)
 *     The textbook's fix for the mistake in line 11, not tested here: Compare-and-delete. ...
 *
 * A tested fix wins over advice. So advice is only about a failure that no tested fix removes.
 */
#include <string.h>

#include "reports/check/checked.h"
#include "reports/text/json.h"
#include "reports/text/template.h"
#include "reports/verdict/diagnosis_words.h"

/* --- names ------------------------------------------------------------------------------------------------------- */

struct text other_failures(const struct design *d)
{
    struct text names = {0};
    uint32_t n = 0;
    for (uint32_t i = 1; d->failures != NULL && i < d->failures->n; i++) {
        struct diagnosis is = d->failures->row[i].is;
        is.is_split_brain &= is.classic == CLASSIC_NONE || !d->failures->row[0].is.is_split_brain; /* said already */
        struct text name = diagnosis_with_line(is);
        const bool has_name = name.n > 0;
        SAY(&names, "[?[?; ]{}]", has_name, n > 0, name);
        n += has_name;
    }
    return PHRASE("[[?Other failures|Another failure]: {}.]", n > 1, names);
}

struct text short_failure_name(const struct design *d, const struct check_cell *harm)
{
    const struct named_failure *first = design_first_failure(d);
    if (first == NULL || first->cell.kind != harm->kind || first->is.classic == CLASSIC_NONE)
        return cell_harm_words(d, harm);
    struct text name = diagnosis_name(first->is), t = {0};
    const char *bracket = strstr(text_c(&name), " (");
    text_bytes(&t, text_c(&name), bracket != NULL ? (size_t)(bracket - text_c(&name)) : name.n);
    text_done(&t, &name);
    return t;
}

bool describe_classic(struct text *t, const char *word)
{
    for (const struct classic_row *row = classic_table + 1; row < classic_table + CLASSICS; row++)
        if (strcmp(row->id, word) == 0 || strcmp(row->name, word) == 0) {
            SAY(t, "\"{}\" is a classic failure. The textbook's fix: {}\n", row->name, classic_fix_words(row, NULL));
            return true;
        }
    return false;
}

void failures_json(struct text *t, const struct design *d)
{
    const struct named_failure *first = design_first_failure(d);
    diagnosis_json(t, first != NULL ? first->is : (struct diagnosis){.rule = NONE32});
    json_open(t, "other_failures", '[');
    for (uint32_t i = 1; first != NULL && i < d->failures->n; i++) {
        const struct diagnosis is = d->failures->row[i].is;
        if (is.classic != CLASSIC_NONE)
            JSON_OBJECT(t, "id", classic_table[is.classic].id, "name", diagnosis_name(is), "line", is.line);
    }
    text_char(t, ']');
}

/* --- tested fixes ------------------------------------------------------------------------------------------------ */

#define GATE_BIT(gate) (UINT32_C(1) << (gate))
#define SAVE_EDITS (EDIT_BIT(EDITS) - EDIT_BIT(EDIT_SAVE))

/* What the textbook calls the edits and safeguards that a fix can have. One with a `classic` has the name of that row's
 * fix. The best known come first. */
static const struct fix_name {
    uint64_t edits;
    uint32_t gates;
    enum classic classic;
    const char *name;
} fix_names[] = {
    {EDIT_BIT(EDIT_RELEASE_LAST), GATE_BIT(GATE_DRAIN_FIRST), CLASSIC_EARLY_RELEASE, NULL},
    {EDIT_BIT(EDIT_TOKEN) | EDIT_BIT(EDIT_FENCE) | EDIT_BIT(EDIT_ROW_TOKEN) | EDIT_BIT(EDIT_TERMS),
     GATE_BIT(GATE_STORE_TOKEN) | GATE_BIT(GATE_LASTING_FENCE), CLASSIC_NO_FENCING, NULL},
    {EDIT_BIT(EDIT_KEY), GATE_BIT(GATE_EFFECT_KEY), CLASSIC_DUPLICATE_EFFECT, NULL},
    {EDIT_BIT(EDIT_UNCHANGED), 0, CLASSIC_LOST_UPDATE, NULL},
    {EDIT_BIT(EDIT_RECHECK), GATE_BIT(GATE_ATOMIC_CHECK) | GATE_BIT(GATE_ATOMIC_CLAIM), CLASSIC_CHECK_THEN_ACT, NULL},
    {EDIT_BIT(EDIT_OWN_CLAIM),
     GATE_BIT(GATE_COMPLETE_TOKEN) | GATE_BIT(GATE_HEARTBEAT_TOKEN) | GATE_BIT(GATE_VERDICT_TOKEN),
     CLASSIC_ZOMBIE_WORKER, NULL},
    {0, GATE_BIT(GATE_RELEASE_TOKEN), CLASSIC_FOREIGN_RELEASE, NULL},
    {EDIT_BIT(EDIT_QUORUM), GATE_BIT(GATE_STRICT_MAJORITY), CLASSIC_SMALL_QUORUM, NULL},
    {SAVE_EDITS, GATE_BIT(GATE_DURABLE_GRANT), CLASSIC_FORGOTTEN_PROMISE, NULL},
    {EDIT_BIT(EDIT_BOOTTIME) | EDIT_BIT(EDIT_SERVER_CLOCK), GATE_BIT(GATE_SAFE_CLOCK) | GATE_BIT(GATE_ONE_CLOCK),
     CLASSIC_WALL_CLOCK, NULL},
    {EDIT_BIT(EDIT_KEEP), GATE_BIT(GATE_LEASE_COVERS_WORK), CLASSIC_SHORT_LEASE, NULL},
    {EDIT_BIT(EDIT_SYNC_ONE) | EDIT_BIT(EDIT_SYNC_ALL) | EDIT_BIT(EDIT_NO_FALLBACK), 0, CLASSIC_ASYNC_FAILOVER, NULL},
    {0, GATE_BIT(GATE_MONOTONIC_TOKEN), CLASSIC_TOKEN_NOT_RAISED, NULL},
    {0, GATE_BIT(GATE_FENCE_FIRST), CLASSIC_NONE, "Fencing of the old primary"},
    {EDIT_BIT(EDIT_FOR_UPDATE), 0, CLASSIC_NONE, "A row lock"},
    {EDIT_BIT(EDIT_TRANSACTION), 0, CLASSIC_NONE, "One atomic step"},
    {EDIT_BIT(EDIT_KEEPALIVE), 0, CLASSIC_NONE, "A shorter TCP keepalive"},
};

static bool moves_acknowledgement(const struct checked *k)
{
    const struct named_failure *first = design_first_failure(&k->design[k->shown]);
    return first != NULL && first->is.classic == CLASSIC_EARLY_ACK;
}

static void add_fix_name(struct text *t, const char *name)
{
    const size_t begins = t->n + (t->n > 0 ? strlen(", and ") : 0);
    SAY(t, "[?, and ]{}", t->n > 0, name);
    if (begins > 0 && !t->failed) /* each name begins with a capital letter */
        t->bytes[begins] = (char)(name[0] - 'A' + 'a');
}

static struct text with_words(const struct scenario *s, uint32_t gates)
{
    struct text names = {0};
    for (uint32_t left = gates; left != 0; left &= left - 1)
        SAY(&names, " {}", scenario_gate_name(s, lowest_bit(left)));
    return PHRASE("[`with{}`]", names);
}

struct text fix_title(const struct checked *k, struct fix fix, enum fix_title_form form)
{
    const struct scenario *s = k->design[k->shown].written;
    struct text t = {0};
    uint32_t untold = form == FIX_WITH_SAFEGUARDS ? fix.gates : 0;
    for (const struct fix_name *row = fix_names; row < fix_names + sizeof fix_names / sizeof *fix_names; row++) {
        if (!(fix.edits & row->edits) && !(fix.gates & row->gates))
            continue;
        if (fix.edits & row->edits & EDIT_BIT(EDIT_RELEASE_LAST) && moves_acknowledgement(k))
            add_fix_name(&t, classic_table[CLASSIC_EARLY_ACK].fix);
        else
            add_fix_name(&t, row->name != NULL ? row->name : classic_table[row->classic].fix);
        SAY(&t, "[ ({})]", with_words(s, untold & row->gates));
        untold &= ~row->gates;
    }
    SAY(&t, "[[?, and ]{}]", t.n > 0, with_words(s, untold));
    return t;
}

/* What durable-grant does for a voter is of no use to a design without any. */
struct text safeguard_sentence(const struct design *d, uint32_t gate)
{
    const char *words = scenario_gate_text(d->written, gate);
    bool is_whole = gate != GATE_DURABLE_GRANT || d->c == NULL;
    for (uint32_t i = 0; !is_whole && i < d->c->model.n_locks; i++)
        is_whole = d->c->model.locks[i].kind == LOCK_QUORUM;
    struct text part = {0};
    text_bytes(&part, words, is_whole ? strlen(words) : strcspn(words, ";"));
    return PHRASE("{:shown}", part);
}

/* --- advice ------------------------------------------------------------------------------------------------------ */

static struct text advice_for(const struct checked *k, const struct design *d, const struct named_failure *f)
{
    const struct named_failure *first = design_first_failure(&k->design[k->shown]);
    if (f == NULL)
        return (struct text){0};
    const bool is_first = first != NULL && first->is.classic == f->is.classic;
    struct diagnosis is = is_first ? first->is : f->is;
    if (!is_first && d == &k->fix.design)
        is.line = users_line(k, is.line);
    return diagnosis_advice(is, d->written, d->c, !is_first || k->fix.text != NULL);
}

/* A mistake whose harm the tested fix has ended gets only one line. */
static struct text advice_beside_fix(const struct checked *k, const struct named_failure *first)
{
    const struct design *shown = &k->design[k->shown];
    if (first->cell.kind != CELL_HARM || design_worst(&k->fix.design) == CELL_HARM || lesson_case(shown->written) >= 0)
        return advice_for(k, shown, first);
    return PHRASE("The mistake in line {} stays. Its usual fix, not tested here: {}.", first->is.line,
                  classic_table[first->is.classic].fix);
}

/* The first failure that has a row, among those that do harm if the first of all does. */
static const struct named_failure *first_with_advice(const struct design *d)
{
    for (uint32_t i = 0; d->failures != NULL && i < d->failures->n; i++)
        if (d->failures->row[i].is.classic != CLASSIC_NONE && (i == 0 || d->failures->row[i].cell.kind == CELL_HARM))
            return &d->failures->row[i];
    return NULL;
}

/* A design of the file that is known to do no harm. NONE32: there is none. */
static uint32_t harmless_design(const struct checked *k)
{
    for (uint32_t i = k->n; i-- > 0;)
        if (design_worst(&k->design[i]) < CELL_HALF_DONE && unproved_rows(&k->design[i]) == 0 && k->o->vary == NULL)
            return i;
    return NONE32;
}

/* A weakness of a built-in service that a tested fix leaves is not the user's mistake, so it gets no advice. */
struct text standard_advice(const struct checked *k)
{
    const struct design *shown = &k->design[k->shown];
    if (k->fix.text == NULL)
        return advice_for(k, shown, harmless_design(k) == NONE32 ? first_with_advice(shown) : NULL);
    if (k->fix.leaves_first_failure)
        return advice_beside_fix(k, design_first_failure(shown));
    const struct named_failure *left = first_with_advice(&k->fix.design);
    return advice_for(k, &k->fix.design, left != NULL && !left->is.is_of_service ? left : NULL);
}

static bool only_samples_do_harm(const struct design *d)
{
    for (uint32_t row = 0; row < ROW_SEVERAL; row++)
        if (d->cell[row].kind == CELL_HARM || d->cell[row].kind == CELL_SKIPPED)
            return false;
    return d->cell[ROW_SEVERAL].kind == CELL_HARM;
}

struct text no_fix_text(const struct checked *k, bool has_advice)
{
    if (only_samples_do_harm(&k->design[k->shown]))
        return PHRASE("No fix was looked for, because only a sample found this harm.");
    if (harmless_design(k) != NONE32 && k->stopped == NULL)
        return PHRASE("No smaller fix was found than the design '{}'.", checked_design_title(k, harmless_design(k)));
    return PHRASE("[?No fix was found[ before {}].]", !has_advice || k->stopped != NULL, k->stopped);
}
