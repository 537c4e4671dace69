/* SPDX-License-Identifier: MIT
 *
 * finding_events.c - the evidence of a finding: its faults with their windows, and the events that conflict.
 */
#include "reports/search/finding.h"
#include "reports/text/template.h"
#include "reports/verdict/broadcast_words.h"
#include "reports/verdict/event_words.h"
#include "reports/verdict/fault_words.h"
#include "reports/verdict/key_events.h"

#define OWN_FAULTS_SHOWN 8

static struct run *replay_text(const char *text, struct replay_ending end)
{
    return REPLAY(CASE_IN_TEXT(text, strlen(text)), .end = end, .rules = {.is_changed = true, .judges_result = true},
                  .reads.what = FOR_JUDGEMENT);
}

/* It frees the run. */
static bool keeps_rule(struct run *r, struct culprit c)
{
    bool keeps = r != NULL && r->verdict != VERDICT_ERROR;
    for (uint32_t i = 0; keeps && i < r->judgement.n; i++)
        keeps = RULE_BIT(r->judgement.finding[i].rule) != culprit_bit(c);
    run_free(r);
    return keeps;
}

/* A window also ends at the limits of the search, and where the violation would come after `until`. So the design
 * causes an end only if the found file holds with the next value, also in a longer run. */
static bool holds_with(const struct finding_made *m, const char *line, struct listed_fault f, bool start, ns value)
{
    const struct sim_plan *plan = &m->of.target->sp->c.sim;
    const char *old = strstr(m->text, line);
    const bool by_amount = fault_table[f.fault.kind].sizes & SIZE_AMOUNT && f.fault.sized != SIZE_LENGTH;
    ns *number = start ? &f.fault.at : by_amount ? &f.fault.amount : &f.fault.duration;
    char changed[FOUND_LINE_MAX];
    *number = *number < 0 ? -value : value;
    if (old == NULL || value <= 0 || fault_line_text(plan, &f, changed, sizeof changed) == 0)
        return false;
    struct text file = {0};
    text_bytes(&file, m->text, (size_t)(old - m->text));
    SAY(&file, "{}{}", (const char *)changed, old + strlen(line));
    struct run *r = replay_text(text_c(&file), (struct replay_ending){0});
    const ns end = r != NULL ? r->c->sim.horizon : NS_NEVER;
    const bool holds = keeps_rule(r, m->of.z->culprit) &&
                       (end > NS_MAX / 4 || keeps_rule(replay_text(text_c(&file), (struct replay_ending)ENDS_AT(
                                                                                      end_beyond_window(end, value))),
                                                       m->of.z->culprit));
    text_free(&file);
    return holds;
}

/* People get whole milliseconds, if the window has some. */
static struct text window_text(const struct finding_made *m, const char *line, struct listed_fault f,
                               const struct step_window *w)
{
    ns unit = NS_PER_MS;
    while (unit > 1 && (w->values.least + unit - 1) / unit > w->values.most / unit)
        unit /= 1000;
    const ns least = (w->values.least + unit - 1) / unit * unit, beyond = w->values.most / unit * unit + unit;
    const bool has_least = holds_with(m, line, f, w->start, least - unit),
               has_most = holds_with(m, line, f, w->start, beyond);
    if (w->start)
        return PHRASE("[?it must begin [?at {:duration} or later][?, and ][?before {:duration}]]",
                      has_least || has_most, has_least, least, has_least && has_most, has_most, beyond);
    return PHRASE("[?{:duration} is enough][?, and ][?it must be under {:duration}]", has_least, least,
                  has_least && has_most, has_most, beyond);
}

/* Empty if the run of the found file shows no such fault at this time. */
static struct text interrupted_broadcast(const struct run *r, ns at)
{
    uint32_t n = 0;
    const struct record *trace = r != NULL ? sim_trace(r->sim, &n) : NULL;
    for (uint32_t i = 0; i < n && trace[i].at <= at; i++) {
        const struct record *stop = trace[i].at == at ? broadcast_stop_of(r, &trace[i]) : NULL;
        if (stop != NULL)
            return PHRASE("fault: {}{}", event_words(r, stop), broadcast_words(r, stop, false));
    }
    return (struct text){0};
}

/* A start or a message that is a few nanoseconds late. */
static struct text lost_tie(const struct space *sp, struct step step, const struct listed_fault *f)
{
    const struct sim_plan *plan = &sp->c.sim;
    if (!step_is_dated(&step))
        return PHRASE("{:shown}, and so loses a tie", fault_words(&sp->c, *f));
    const uint16_t node = offer_of(sp, step.fault)->victim;
    const ns late = step.size - written_start(plan, node);
    return PHRASE("{:name} starts {:duration} late[?, and so loses a tie]", plan, plan->processes[node].name, late,
                  late <= LAG_MAX);
}

static struct key_event fault_event(const struct finding_made *m, const struct run *r, const struct found_lines *lines,
                                    uint32_t i)
{
    const struct finding_told *f = &m->of;
    const struct step step = lines->made.row[i];
    const struct space *sp = f->player->sp;
    const ns at = step_time(f->player, step);
    if (step_varies_order(sp, step))
        return (struct key_event){.at = at, .words = lost_tie(sp, step, &lines->fault[i])};
    const struct text as_one = lines->fault[i].fault.unsent != 0 ? interrupted_broadcast(r, at) : (struct text){0};
    if (as_one.n > 0 || as_one.failed)
        return (struct key_event){.at = at, .words = as_one};
    struct text words = PHRASE("[?|fault: ]{:shown}", step_is_timing(f->target->sp, step),
                               fault_words(&f->player->sp->c, lines->fault[i]));
    for (const struct step_window *w = f->z->window; w < f->z->window + f->z->n_windows && m->text != NULL; w++)
        if (schedule_find(&lines->made, w->step.address, w->step.fault) == i && (!w->start || f->o->verbose) &&
            !is_reached(f->z->culprit))
            SAY(&words, "[ ({})]", window_text(m, lines->line[i], lines->fault[i], w));
    return (struct key_event){.at = at, .words = words};
}

/* The faults of the run that are not the search's. */
static uint32_t own_faults(const struct run *r, const struct player *p, const struct schedule *added,
                           struct key_event *out)
{
    uint32_t kept = 0;
    for (uint32_t i = 0, n = key_events_of_faults(r, out, OWN_FAULTS_SHOWN); i < n; i++) {
        bool is_added = false;
        for (uint32_t k = 0; k < added->n; k++)
            is_added |= step_time(p, added->row[k]) == out[i].at;
        if (is_added)
            text_free(&out[i].words);
        else
            out[kept++] = out[i];
    }
    return kept;
}

void finding_add_events(struct text *t, const struct finding_made *m, const struct found_lines *lines)
{
    const struct shrunk *z = m->of.z;
    struct key_event all[SCHEDULE_MAX + OWN_FAULTS_SHOWN + KEY_EVENTS_MAX];
    struct run *r = m->text != NULL ? replay_text(m->text, (struct replay_ending){0}) : NULL;
    uint32_t n = 0;
    if (r != NULL && !is_reached(z->culprit) && !is_error(z->culprit)) /* an error would name the found file's line */
        n = key_events_of(r, lowest_bit(culprit_bit(z->culprit)), all);
    for (uint32_t i = 0; i < n; i++)
        SAY(&all[i].words, "[? (the line is that of the found file)]", strstr(text_c(&all[i].words), " line ") != NULL);
    const struct key_event last = n > 0
                                      ? all[--n]
                                      : (struct key_event){
                                            .at = z->at,
                                            .words = PHRASE("the run {}", finding_predicate(m->of.target, z->culprit))};
    if (r != NULL && m->of.target->sp->own > 0)
        n += own_faults(r, m->of.player, &lines->made, all + n);
    for (uint32_t i = 0; i < lines->n; i++)
        if (schedule_find(&lines->made, lines->made.row[i].address, lines->made.row[i].fault) == i)
            all[n++] = fault_event(m, r, lines, i);
    all[n++] = last;
    key_events_add(t, all, n, 2);
    run_free(r);
}
