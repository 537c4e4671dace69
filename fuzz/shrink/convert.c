/* SPDX-License-Identifier: MIT
 *
 * convert.c - see convert.h.
 *
 *  1. Of a file's faults those become deviations that a trigger lets strike (`before`, `after`), and those of
 *     messages that are dated. Both count records or messages of some name in their own run. So the file is played,
 *     with somebody who looks on at each decision point and chooses nothing, and the point at which the count is
 *     reached is the one.
 *     Steps with a range are counted like messages. What else is dated becomes a dated step.
 *  2. An address is made of names, so the file's is the space's.
 *  3. Two faults are alike when they are of one kind and strike the same names. Of those that are alike, the one that
 *     comes nearest with some size is taken.
 */
#include "fuzz/shrink/convert.h"

#include <stdlib.h>
#include <string.h>

#include "fuzz/schedules/order.h"
#include "fuzz/schedules/skew.h"

/* --- the run of a file ----------------------------------------------------------------------------- */

struct watch {
    struct run *run;
    struct passed *row;
    uint32_t n, max;
    bool failed;
};

static uint32_t look_on(void *context, const struct choice_point *p, struct strike *strikes)
{
    struct watch *w = context;
    (void)strikes;
    if (w->n == w->max) {
        uint32_t max = w->max == 0 ? 256 : 2 * w->max;
        struct passed *grown = realloc(w->row, max * sizeof *grown);
        w->failed = w->failed || grown == NULL;
        if (grown == NULL)
            return 0;
        w->row = grown;
        w->max = max;
    }
    w->row[w->n++] = (struct passed){*p, 0, sim_now(w->run->sim)};
    return 0;
}

static bool watch_run(struct watch *w, const struct compiled *file)
{
    const struct run_options options = {.choose = look_on, .context = w};
    w->run = RUN_NEW(CASE_COMPILED(file), .reads.what = FOR_FINDINGS);
    bool played = w->run != NULL && run_play(w->run, &options) && !w->failed;
    run_free(w->run);
    w->run = NULL;
    return played;
}

/* --- names -------------------------------------------------------------------------------------------- */

/* Two plans, of the file and of the space. */
struct pair {
    struct space *sp;
    const struct sim_plan *file, *plan;
    bool exact;
};

static bool same_name(const struct pair *k, name_id file, name_id plan)
{
    if (file == NONE16 || plan == NONE16)
        return file == plan;
    return strcmp(k->file->names->text[file], k->plan->names->text[plan]) == 0;
}

static name_id id_name(const struct sim_plan *plan, uint16_t process, bool machine)
{
    return machine ? plan->machines[plan->processes[process].machine].name : plan->processes[process].name;
}

static bool list_names(const struct sim_plan *plan, struct ids ids, bool machines, const char *name)
{
    for (uint32_t i = 0; i < ids.n; i++)
        if (strcmp(plan->names->text[id_name(plan, plan->ids[ids.first + i], machines)], name) == 0)
            return true;
    return false;
}

static bool all_named(const struct sim_plan *a, struct ids x, const struct sim_plan *b, struct ids y, bool machines)
{
    for (uint32_t i = 0; i < x.n; i++)
        if (!list_names(b, y, machines, a->names->text[id_name(a, a->ids[x.first + i], machines)]))
            return false;
    return true;
}

static bool same_list(const struct pair *k, struct ids file, struct ids plan, bool machines)
{
    return all_named(k->file, file, k->plan, plan, machines) && all_named(k->plan, plan, k->file, file, machines);
}

static uint32_t find_machine(const struct sim_plan *plan, const char *name)
{
    for (uint32_t m = 0; m < plan->n_machines; m++)
        if (strcmp(plan->names->text[plan->machines[m].name], name) == 0)
            return m;
    return NONE32;
}

/* Sides may have other numbers; whoever is together is together, and who sees all sees all. Machines that the file left
 * out, for nothing runs there, are on any side. */
static bool same_sides(const struct pair *k, struct ids file, struct ids plan)
{
    uint32_t other[CONVERT_IDS_MAX];
    const uint16_t *x = &k->file->ids[file.first], *y = &k->plan->ids[plan.first];
    if (file.n > CONVERT_IDS_MAX)
        return false;
    for (uint32_t m = 0; m < file.n; m++) {
        other[m] = find_machine(k->plan, k->file->names->text[k->file->machines[m].name]);
        if (other[m] == NONE32 || other[m] >= plan.n || (x[m] == 0) != (y[other[m]] == 0))
            return false;
        for (uint32_t i = 0; i < m; i++)
            if ((x[i] == x[m]) != (y[other[i]] == y[other[m]]))
                return false;
    }
    return true;
}

/* The process of the space: of its name, and in the same place among those that have it. NONE16: none. */
static uint16_t find_process(const struct pair *k, uint16_t process)
{
    uint32_t rank = 0;
    name_id name = k->file->processes[process].name;
    for (uint16_t p = 0; p < process; p++)
        rank += k->file->processes[p].name == name;
    for (uint16_t p = 0; p < k->plan->n_processes; p++)
        if (same_name(k, name, k->plan->processes[p].name) && rank-- == 0)
            return p;
    return NONE16;
}

/* --- faults --------------------------------------------------------------------------------------------- */

static bool same_thread(const struct pair *k, uint16_t file, uint16_t plan)
{
    if (file == NONE16 || plan == NONE16)
        return file == plan;
    return same_name(k, k->file->threads[file].alone, k->plan->threads[plan].alone);
}

/* Whom they strike, and how, but for how long or how much. */
static bool alike(const struct pair *k, const struct fault_plan *file, const struct fault_plan *offer)
{
    const bool is_skew = file->kind == FAULT_WALL_JUMP && file->at == 0 && fault_hits(offer, HITS_MACHINES) &&
                         skew_bound(&k->sp->c, k->plan->processes[k->plan->ids[offer->a.first]].machine) > 0;
    if ((is_skew ? FAULT_SKEW : file->kind) != offer->kind || file->losing != offer->losing ||
        file->overtaken != offer->overtaken || offer->unsent != 0)
        return false;
    if (fault_hits(file, HITS_MESSAGE) || fault_hits(file, HITS_POINT))
        return true; /* where it stands says which */
    if (file->kind == FAULT_STRETCH_ALL)
        return file->all == offer->all &&
               (file->all || stretch_names(file, &(struct range_plan){.least = offer->duration,
                                                                      .most = offer->amount,
                                                                      .ordinal = (uint16_t)offer->ordinal}));
    if (file->kind == FAULT_RESUME_ORDER && file->order != offer->order)
        return false;
    if (file->holding != offer->holding || !same_thread(k, file->thread, offer->thread))
        return false;
    if (kind_has(file->kind, KIND_SIDES))
        return same_sides(k, file->a, offer->a);
    if (!same_list(k, file->a, offer->a, fault_hits(file, HITS_MACHINES)) || (file->amount < 0) != (offer->amount < 0))
        return false;
    return !fault_has_ends(file) || (file->both_ways == offer->both_ways && same_list(k, file->b, offer->b, false));
}

/* How far apart two magnitudes are; for ever is far from everything else. */
static uint64_t apart(int64_t a, int64_t b)
{
    a = a > NS_MAX ? 2 * NS_MAX : a;
    b = b > NS_MAX ? 2 * NS_MAX : b;
    return (uint64_t)(a < b ? b - a : a - b);
}

/* The size with which a fault of the menu comes nearest to f; 0: its own. */
static ns nearest_size(const struct pair *k, const struct fault_plan *f, const struct choice_point *p, uint32_t offer)
{
    struct fault_plan same = *f;
    ns least, most;
    same.sized = k->sp->faults[k->sp->own + offer].sized;
    ns size = fault_size(&same);
    if (size == NS_NEVER || size == fault_size(&k->sp->faults[k->sp->own + offer]) ||
        !space_sizes(k->sp, p, offer, &least, &most))
        return 0;
    return k->exact ? size : size < least ? least : size > most ? most : size;
}

/* The fault that is most like it, of those that may strike at this point. NO_STRIKE: none is. *distance: from it. */
static struct strike nearest_offer(const struct pair *k, const struct fault_plan *f, const struct choice_point *p,
                                   const struct schedule *taken, uint64_t *distance)
{
    struct strike best = NO_STRIKE;
    *distance = UINT64_MAX;
    for (uint32_t i = 0; i < k->sp->n_offers; i++) {
        if (!alike(k, f, &k->sp->faults[k->sp->own + i]) || !space_offers(k->sp, p, i) ||
            schedule_has(taken, p == NULL ? (uint64_t)f->at : p->address, k->sp->own + i))
            continue;
        if (i >= k->sp->first_late) { /* it only decides a tie, so no other size is like it */
            const struct strike late = {k->sp->own + i, f->amount};
            if (*distance > 0 && space_allows(k->sp, p, late)) {
                best = late;
                *distance = 0;
            }
            continue;
        }
        struct strike strike = {k->sp->own + i, nearest_size(k, f, p, i)};
        struct fault_plan offer = fault_sized(&k->sp->faults[strike.fault], strike.size);
        uint64_t d = apart(f->duration, offer.duration) + apart(f->amount, offer.amount);
        d = 2 * d + (strike.size > 0 && !k->sp->offers[i].swept); /* a frozen fault has its own size, if that will do */
        if (d < *distance) {
            best = strike;
            *distance = d;
        }
    }
    *distance /= 2;
    return best;
}

/* --- where they strike ------------------------------------------------------------------------------------- */

/* The ordinal-th point that the trigger counts. */
static const struct passed *trigger_point(const struct watch *w, const struct trigger_plan *t)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < w->n; i++) {
        const struct choice_point *p = &w->row[i].p;
        bool counts = p->kind == (t->before ? CHOICE_BEFORE : CHOICE_AFTER) && p->actor == t->actor &&
                      p->what == t->verb && (t->object == NONE16 || p->peer == t->object);
        if (counts && ++n == t->ordinal)
            return &w->row[i];
    }
    return NULL;
}

static bool precedes_step(const struct sim_plan *plan, const struct fault_plan *f, const struct choice_point *p)
{
    for (uint32_t i = 0; i < plan->n_threads && p->kind == CHOICE_BEFORE && p->what == verb_hit_by(f->kind); i++)
        if (plan->threads[i].name == p->actor && ids_hold(plan, f->a, plan->threads[i].process))
            return true;
    return false;
}

static bool is_counted(const struct sim_plan *plan, const struct fault_plan *f, const struct choice_point *p)
{
    if (fault_hits(f, HITS_STEP))
        return precedes_step(plan, f, p);
    if (fault_hits(f, HITS_POINT))
        return p->kind == CHOICE_FAILURE && p->what == f->point && ids_hold(plan, f->a, p->from);
    if (f->kind == FAULT_STRETCH_STEP)
        return p->kind == CHOICE_RANGE && p->from == f->thread;
    return p->kind == CHOICE_MESSAGE && ids_hold(plan, f->a, p->from) && ids_hold(plan, f->b, p->to);
}

/* The message or the step that it strikes: counted from its time on, or from the point of its trigger. */
static const struct passed *counted_point(const struct watch *w, const struct sim_plan *plan,
                                          const struct fault_plan *f, const struct passed *trigger)
{
    uint32_t n = 0;
    for (uint32_t i = trigger == NULL ? 0 : (uint32_t)(trigger - w->row) + !fault_hits(f, HITS_STEP); i < w->n; i++)
        if (w->row[i].at >= f->at && is_counted(plan, f, &w->row[i].p) && ++n == f->ordinal)
            return &w->row[i];
    return NULL;
}

static void leave_out(struct converted *out, uint32_t line, const char *why)
{
    out->left_out++;
    if (out->why != NULL)
        return;
    out->why = why;
    out->line = line;
}

/* The processes of the space with these names. False: it lacks one, or there is no room. */
static bool bring_ids(const struct pair *k, struct ids file, struct ids *out)
{
    uint16_t list[CONVERT_IDS_MAX];
    if (file.n > CONVERT_IDS_MAX)
        return false;
    for (uint32_t i = 0; i < file.n; i++) {
        list[i] = find_process(k, k->file->ids[file.first + i]);
        if (list[i] == NONE16)
            return false;
    }
    *out = space_ids(k->sp, list, file.n);
    return out->n == file.n;
}

/* Sides by machine of the space; whom the file does not have sees all. */
static bool bring_sides(const struct pair *k, struct ids file, struct ids *out)
{
    uint16_t list[CONVERT_IDS_MAX] = {0};
    if (k->plan->n_machines > CONVERT_IDS_MAX)
        return false;
    for (uint32_t m = 0; m < file.n; m++) {
        uint32_t to = find_machine(k->plan, k->file->names->text[k->file->machines[m].name]);
        if (to != NONE32)
            list[to] = k->file->ids[file.first + m];
    }
    *out = space_ids(k->sp, list, k->plan->n_machines);
    return out->n == k->plan->n_machines;
}

/* A fault that the menu does not have, brought in beside it as the file says it. NONE32: it cannot be. */
static uint32_t bring(const struct pair *k, const struct fault_plan *f, uint32_t nearest, uint32_t n)
{
    if (n >= OWN_ROOM)
        return NONE32;
    struct fault_plan own = nearest != NONE32 ? k->sp->faults[nearest] : *f;
    own.kind = f->kind;
    own.duration = f->duration;
    own.amount = f->amount;
    if (nearest != NONE32)
        return space_own_new(k->sp, n, &own);
    own.at = -1;
    own.text = NONE16;
    bool sides = kind_has(f->kind, KIND_SIDES);
    if (f->thread != NONE16 || f->kind == FAULT_HEAL || kind_has(f->kind, KIND_TIMING) || fault_hits(f, HITS_MESSAGE))
        return NONE32;
    if (!(sides ? bring_sides(k, f->a, &own.a) : bring_ids(k, f->a, &own.a)) || !bring_ids(k, f->b, &own.b))
        return NONE32;
    return space_own_new(k->sp, n, &own);
}

/* The point with the numbers of the space. False: that lacks somebody. */
static bool rename_point(const struct pair *k, struct choice_point *p)
{
    if (p->kind == CHOICE_RANGE) {
        uint16_t thread = 0;
        while (thread < k->plan->n_threads && !same_thread(k, p->from, thread))
            thread++;
        p->from = thread;
        return thread < k->plan->n_threads && p->what < k->plan->n_ranges;
    }
    p->from = p->from == NONE16 ? NONE16 : find_process(k, p->from);
    p->to = p->to == NONE16 ? NONE16 : find_process(k, p->to);
    return p->kind != CHOICE_MESSAGE || (p->from != NONE16 && p->to != NONE16);
}

/* A player would not let it strike, but written faults need not keep to the limits of a search. */
static bool is_ruled_out(const struct space *sp, const struct schedule *s, struct step step)
{
    return schedule_exceeds_limit(sp, s, step.fault) ||
           step_size(sp, step) > skew_room(sp, s, step, step_is_dated(&step) ? (ns)step.address : NS_NEVER);
}

/* A found file has a `drop` or `delay` line for each receiver that an interrupted broadcast leaves out. It follows the
 * line of the sender's crash or pause, and becomes a part of that fault. */
static bool join_last_fault(const struct pair *k, const struct fault_plan *f, const struct choice_point *p,
                            struct converted *out)
{
    for (uint32_t i = out->schedule.n; (f->kind == FAULT_DROP || f->kind == FAULT_DELAY) && p != NULL && i-- > 0;) {
        struct step *step = &out->schedule.row[i];
        if (step_is_dated(step) || offer_of(k->sp, step->fault)->victim != p->from)
            continue;
        const struct strike joined = order_leave_out(k->sp, step_strike(*step), p->to);
        if (joined.fault == NONE32)
            continue;
        step->fault = joined.fault;
        step->size = joined.size;
        return true;
    }
    return false;
}

/* p NULL: at its time. */
static void convert(const struct pair *k, const struct fault_plan *f, struct choice_point *p, struct converted *out)
{
    bool known = p == NULL || rename_point(k, p);
    uint64_t distance = 0;
    struct strike strike = known ? nearest_offer(k, f, p, &out->schedule, &distance) : NO_STRIKE;
    if (known && strike.fault == NONE32 && join_last_fault(k, f, p, out))
        return;
    struct step step = {p == NULL ? (uint64_t)f->at : p->address, strike.fault,
                        p == NULL ? STEP_DATED : out->schedule.n, strike.size};
    if (known && k->exact && (strike.fault == NONE32 || distance > 0 || is_ruled_out(k->sp, &out->schedule, step))) {
        strike = (struct strike){bring(k, f, strike.fault, out->brought), 0};
        step = (struct step){step.address, strike.fault, step.at, 0};
        out->brought += strike.fault != NONE32;
        distance = 0;
    }
    if (strike.fault == NONE32)
        leave_out(out, f->line, "it is not a possible fault of this case at that point");
    else if (!schedule_put(&out->schedule, step))
        leave_out(out, f->line, "it repeats another fault, or there are too many");
    else
        out->near += distance > 0;
}

/* --- what the space's case has itself ------------------------------------------------------------------------- */

#define LINE_MAX_BYTES 2048

static void say_fault(const struct sim_plan *plan, uint32_t fault, char *out)
{
    const struct listed_fault f = fault_listed(plan, fault);
    (void)fault_line_text(plan, &f, out, LINE_MAX_BYTES);
}

static uint32_t count_lines(const struct sim_plan *plan, uint32_t n_faults, const char *line)
{
    char other[LINE_MAX_BYTES];
    uint32_t n = 0;
    for (uint32_t i = 0; i < n_faults; i++) {
        say_fault(plan, i, other);
        n += strcmp(line, other) == 0;
    }
    return n;
}

/* Whether line i of the file, by its text, is one that the case has: as often in both up to there. */
static bool case_has(const struct pair *k, uint32_t i)
{
    char line[LINE_MAX_BYTES];
    say_fault(k->file, i, line);
    return count_lines(k->file, i, line) < count_lines(k->plan, k->sp->own, line);
}

/* Until when a closed link without an end is closed: the next `heal` with a date. */
static ns healed_at(const struct sim_plan *plan, ns after)
{
    ns at = NS_NEVER;
    for (uint32_t i = 0; i < plan->n_faults; i++)
        if (plan->faults[i].kind == FAULT_HEAL && plan->faults[i].at > after && plan->faults[i].at < at)
            at = plan->faults[i].at;
    return at;
}

static void convert_dated(const struct pair *k, const struct fault_plan *f, struct converted *out)
{
    struct fault_plan healed = *f;
    if (fault_hits(f, HITS_LINKS) && f->duration == NS_NEVER && healed_at(k->file, f->at) != NS_NEVER)
        healed.duration = healed_at(k->file, f->at) - f->at;
    convert(k, &healed, NULL, out);
}

static void convert_line(const struct pair *k, const struct watch *w, const struct fault_plan *f,
                         const struct trigger_plan *t, struct converted *out)
{
    bool counts = fault_hits(f, HITS_MESSAGE) || fault_hits(f, HITS_STEP) || fault_hits(f, HITS_POINT) ||
                  f->kind == FAULT_STRETCH_STEP;
    const struct passed *q = t == NULL ? NULL : trigger_point(w, t);
    if (counts && (t == NULL || q != NULL))
        q = counted_point(w, k->file, f, q);
    if (t == NULL && !counts) {
        convert_dated(k, f, out);
    } else if (q == NULL) {
        leave_out(out, f->line, "its event never happens");
    } else {
        struct choice_point p = q->p;
        convert(k, f, &p, out);
    }
}

/* The `start` lines of the file, where they differ from the case's and only change the order of the nodes. */
static void convert_starts(const struct pair *k, struct converted *out)
{
    for (uint16_t i = 0; i < (uint16_t)k->file->n_processes; i++) {
        const uint16_t process = find_process(k, i);
        if (process == NONE16 || k->sp->role[process] == NONE16)
            continue;
        const struct strike late = {k->sp->own + late_start_offer(k->sp, process), written_start(k->file, i)};
        if (space_allows(k->sp, NULL, late))
            (void)schedule_put(&out->schedule, (struct step){0, late.fault, STEP_DATED, late.size});
    }
}

bool convert_from_file(struct space *sp, const struct compiled *file, bool exact, struct converted *out)
{
    const struct pair k = {sp, &file->sim, &sp->c.sim, exact};
    struct watch w = {0};
    memset(out, 0, sizeof *out);
    bool played = watch_run(&w, file);
    convert_starts(&k, out);
    for (uint32_t i = 0; played && i < file->sim.n_faults; i++) {
        const struct fault_plan *f = &file->sim.faults[i];
        const struct listed_fault listed = fault_listed(&file->sim, i);
        const struct trigger_plan *t = f->at < 0 ? &listed.trigger : NULL;
        if (case_has(&k, i) || (f->kind == FAULT_HEAL && t == NULL))
            continue; /* a dated heal is the end of what it heals */
        convert_line(&k, &w, f, t, out);
    }
    free(w.row);
    return played;
}
