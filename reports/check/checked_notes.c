/* SPDX-License-Identifier: MIT
 *
 * checked_notes.c - the notes below the table of `fencepost check`.
 *
 * A note explains a word in the table, or a limit of the search:
 *
 *     overlap: an old holder still works, as every lease allows, but does no harm.
 *
 * collect() fills one text for each value of enum table_note, and leaves it empty if the note does not apply. The notes
 * are printed in the order of that enum. checked.h defines the terms. The template syntax of SAY() and PHRASE() is in
 * reports/text/template.h.
 */
#include <string.h>

#include "reports/check/checked.h"
#include "reports/text/template.h"
#include "scenarios/src/runner/flow.h"

static void add_simplified(void *context, const char *protocol, const char *text)
{
    struct text *t = context;
    SAY(t, "[? ]The model of {:shown} is simplified: {:shown}", t->n > 0, protocol, text);
}

static void name_simplified(void *context, const char *protocol, const char *text)
{
    struct text *t = context;
    (void)text;
    SAY(t, "[? ]The model of {:shown} is simplified; `fencepost list {:shown}` says how.", t->n > 0, protocol,
        protocol);
}

static struct text harmless_runs(const struct design *d)
{
    struct text t = {0};
    uint64_t sampled = 0;
    for (uint32_t row = 0; row < ROW_OWN_FAULTS && design_worst(d) == CELL_UNDECIDED; row++) {
        const struct check_cell *cell = &d->cell[row];
        if (cell->kind != CELL_UNDECIDED ||
            (cell->sample.played == 0 && (cell->why > OPEN_BY_WORK || cell->harmless_runs == 0)))
            continue;
        SAY(&t, "[?; ]{}, {:grouped}", t.n > 0, rows_text(ROW_BIT(row)), cell->harmless_runs + cell->sample.played);
        sampled += cell->sample.played;
    }
    return PHRASE("[Runs that did no harm: {}.][? Of these, {:grouped} were random, and the others systematic.]", t,
                  sampled > 0, sampled);
}

/* Writes the notes that explain the cells. `whys` has a bit for each enum open_because that the headline has given
 * already. */
static void explain_cells(const struct checked *k, uint32_t whys, enum brevity brevity, struct text note[NOTES])
{
    bool unproved = false, said = false, has_skew = false, holders = false, leaders = false, writers = false,
         split = false, half = false;
    for (uint32_t i = 0; i < k->n * ROWS; i++) {
        const struct design *d = &k->design[i / ROWS];
        const struct check_cell *cell = &d->cell[i % ROWS];
        if (cell->kind == CELL_UNDECIDED && !(whys >> cell->why & 1)) {
            SAY(&note[NOTE_UNDECIDED], "[? ]Undecided: {}.", note[NOTE_UNDECIDED].n > 0, cell_why(k, d, cell));
            whys |= UINT32_C(1) << cell->why;
        }
        if (cell->kind == CELL_HARM && note[NOTE_LENGTH].n == 0 && !cell_is_redundant(d, i % ROWS))
            SAY(&note[NOTE_LENGTH],
                "[?[?-v adds the lengths at which a fault does harm.|\"{}\" in a cell is how long the fault lasts"
                "[?, and + means \"or longer\"].[? With other start times, less may be enough.]]]",
                cell->lengths.all.least > NS_PER_MS, brevity == CELLS_WITHOUT_LENGTHS,
                length_text(cell->lengths.all.least), brevity == CELLS_SHORT,
                d->judge != NULL && result_scope(d->judge)->workers > 1);
        unproved |= cell_is_partial(cell) && brevity != CELLS_WITHOUT_LENGTHS;
        said |= cell->said &&
                (k->o->verbose || cell->kind == CELL_NOT_TRIED || (brevity != CELLS_IN_FULL && cell_is_narrow(cell)));
        for (uint32_t m = 0; d->c != NULL && m < n_allowing(d->c); m++)
            has_skew |= d->c->mays[m].kind == FAULT_SKEW && d->cell[ROW_NONE].kind != CELL_HARM;
        if (cell->kind == CELL_TWO_HOLDERS) {
            holders |= cell_is_overlap(d, cell) && !d->has_leaders;
            leaders |= cell_is_overlap(d, cell) && d->has_leaders;
            writers |= strcmp(harmless_words(d, cell), "two writers") == 0;
            split |= cell_is_split_brain(cell);
        }
        half |= cell->kind == CELL_HALF_DONE;
    }
    SAY(&note[NOTE_OTHER_LENGTHS], "[?* Other lengths may do harm too.[? Raise --work to find out.]]", unproved,
        k->o->verbose);
    SAY(&note[NOTE_MAY], "[?The `may` lines choose the faults and their lengths.]", said);
    SAY(&note[NOTE_MAY], "[?[? ]With a fault, clock offsets between the extremes were at most sampled.]", has_skew,
        said);
    SAY(&note[NOTE_TWO_HOLDERS], "[?overlap: an old holder still works, as every lease allows, but does no harm.]",
        holders);
    SAY(&note[NOTE_TWO_HOLDERS],
        "[?overlap: an old leader has not heard of the new one. That is no harm, unless both go on working.]",
        leaders && !holders);
    SAY(&note[NOTE_TWO_HOLDERS],
        "[?[? ]split-brain: a second holder is let in while the first is still valid. The final data is right.]", split,
        holders || leaders);
    SAY(&note[NOTE_TWO_HOLDERS],
        "[?[? ]two writers: a write replaces a value that its sender has not seen. The final data is right.]", writers,
        holders || leaders || split);
    SAY(&note[NOTE_HALF_DONE], "[?half done: a worker stops between two changes, and nobody finishes its work.]",
        half && !(checked_asks(k) && design_questions(&k->design[k->shown]) >> QUESTION_HALF_DONE & 1));
}

static struct text nodes_with_stated_start(const struct design *d)
{
    if (d->answer == NULL)
        return (struct text){0};
    return caveats_subjects(&d->answer->caveats, CAVEAT_BIT(CAVEAT_STATED_START));
}

static struct text far_limit_of(const struct design *d)
{
    struct arena arena = {0};
    const struct flow *flow = d->c == NULL ? NULL : flow_new(&arena, d->c);
    const ns value = flow == NULL ? 0 : flow->far_limit;
    const struct protocol_limit limit = scenario_limit(d->written, value);
    arena_free(&arena);
    return PHRASE("[?The limit `{:shown} {:duration}` of {:shown} is far beyond all other timers, so it did not set "
                  "the longest fault.]",
                  value > 0, limit.parameter, value, limit.protocol);
}

static void collect(const struct checked *k, uint32_t whys, enum brevity brevity, struct text note[NOTES])
{
    checked_scope_notes(k, note);
    explain_cells(k, whys, brevity, note);
    note[NOTE_PROGRESS] = harmless_runs(&k->design[k->shown]);
    note[NOTE_SKIPPED_POLLS] = checked_approximations(k);
    for (const struct design *d = k->design; d < k->design + k->n; d++)
        if (d != &k->design[k->shown]) /* that one has it among its remarks */
            SAY(&note[NOTE_SKIPPED_POLLS], "[[? ]{}]", note[NOTE_SKIPPED_POLLS].n > 0, checked_reduction(k, d));
    note[NOTE_OLD_VALUE] = checked_old_value(k);
    note[NOTE_COST] = checked_cost(k);
    const ns start_bound = k->design[k->shown].cell[ROW_NONE].design.start_bound;
    SAY(&note[NOTE_STARTS],
        "[?Without faults, each worker in turn[ but {}] had every start time, up to {} later than in the file. With a "
        "fault, a few start times were searched, and others sampled.]",
        start_bound > 0, nodes_with_stated_start(&k->design[k->shown]), length_text(start_bound));
    if (k->o->verbose)
        note[NOTE_SIMPLIFIED] = far_limit_of(&k->design[k->shown]);
    scenario_simplified(k->l->scenario, k->o->verbose ? add_simplified : name_simplified, &note[NOTE_SIMPLIFIED]);
    SAY(&note[NOTE_SIMPLIFIED], "[?[? ]{}]", k->o->verbose, note[NOTE_SIMPLIFIED].n > 0, MODEL_ASSUMPTIONS);
    SAY(&note[NOTE_NOBODY_ASKS],
        "[?nobody asks: when the lease ends, the other workers have stopped, or their claim no longer matches the row. "
        "If yours keep asking, raise their `within`, or let them loop.]",
        checked_lacks_takeover(k) && !k->design->has_leaders);
}

static struct text untested_handler_text(const struct design *d, enum fault_kind kind)
{
    const struct untested_handler h = design_untested_handler(d, kind);
    if (h.line == 0)
        return (struct text){0};
    struct text t = PHRASE("The handler for [?SIGTERM|exceptions] at line {} never ran. To test it, add `may {}",
                           kind == FAULT_DEPLOY, h.line, fault_table[kind].may);
    SAY(&t, "[ {:shown}]`.", h.node == NONE16 ? NULL : d->c->sim.names->text[h.node]);
    return t;
}

void checked_remarks(struct text *t, const struct checked *k, const struct design *d, line_fn each)
{
    each(t, k, checked_reduction(k, d));
    if (d->answer == NULL || design_worst(d) >= CELL_UNDECIDED)
        return;
    each(t, k, untested_handler_text(d, FAULT_DEPLOY));
    if (d->answer->never_threw == 0) /* else doubts_advice() names that `work` */
        each(t, k, untested_handler_text(d, FAULT_THROW));
    if (d->answer->reached.mishaps & MISHAP_WORKERS_DIED)
        each(
            t, k,
            PHRASE("In some runs, unhandled errors ended the workers, and then a deadline passed. To restart them, add "
                   "`restart after 1s` to their `node` line."));
}

void checked_notes(struct text *t, const struct checked *k, line_fn each)
{
    struct text note[NOTES] = {{0}};
    collect(k, 0, CELLS_IN_FULL, note);
    for (uint32_t i = 0; i < NOTES; i++)
        each(t, k, note[i]);
}

struct text checked_real_cut(const struct checked *k)
{
    for (uint32_t i = 0; i < k->n * ROWS; i++)
        if (cell_has_shortest_cut(&k->design[i / ROWS], i % ROWS))
            return PHRASE("{}", (const char *)real_cut_note);
    return (struct text){0};
}

void checked_caveats(struct text *t, const struct checked *k, line_fn each)
{
    const struct design_verdict first = checked_verdict(k);
    const enum finding_kind worst = design_worst(&k->design[k->shown]);
    const bool is_detail[NOTES] = {[NOTE_STARTS] = true,
                                   [NOTE_COST] = worst != CELL_UNDECIDED,
                                   [NOTE_SIMPLIFIED] = worst == CELL_HARM && k->n == 1};
    struct text note[NOTES] = {{0}};
    collect(k, first.cell.kind == CELL_UNDECIDED ? UINT32_C(1) << first.cell.why : 0, checked_grid_brevity(k), note);
    for (uint32_t i = 0; i < NOTES; i++)
        each(t, k, PHRASE("[?{}]", k->o->verbose || !is_detail[i], note[i]));
}
