/* SPDX-License-Identifier: MIT
 *
 * finding_events.c - prints a counterexample as a list of its faults and the events that conflict.
 *
 *     1.000s  fault: the link between n1 and n2 is cut for 5s (503ms is enough)
 *     1.004s  n1 begins to lead in term 1
 *     1.504s  n2 begins to lead in term 1
 *
 * The "found file" (m->text) is the scenario that reproduces the finding, and the "culprit" is the rule that it breaks.
 * A "step" is one fault of the search's schedule. A "window" is a range of a fault's length, amount or start time in
 * which the rule still breaks; the shrinker computes it. Each bound in brackets is verified before it is printed, by
 * editing the found file and replaying it.
 *
 * The template syntax of SAY() and PHRASE() is in reports/text/template.h.
 */
#include <stdlib.h>

#include "reports/search/finding.h"
#include "reports/text/template.h"
#include "reports/verdict/event_words.h"
#include "reports/verdict/fault_words.h"
#include "reports/verdict/key_events.h"
#include "scenarios/src/analysis/unsent.h"

#define OWN_FAULTS_SHOWN 8

static struct run *replay_text(const char *text, struct replay_ending end)
{
    return REPLAY(CASE_IN_TEXT(text, strlen(text)), .end = end, .rules = {.is_changed = true, .judges_result = true},
                  .reads.what = FOR_JUDGEMENT);
}

enum tried { TRIED_UNKNOWN, TRIED_HOLDS, TRIED_VIOLATES };

/* Replays an edited copy of the found file, and says whether the finding's rule breaks. Sets *horizon to its
 * `until`. */
static enum tried try_text(const struct finding_made *m, const char *text, struct replay_ending end, ns *horizon)
{
    struct run *r = replay_text(text, end);
    enum tried tried = r != NULL && r->verdict != VERDICT_ERROR ? TRIED_HOLDS : TRIED_UNKNOWN;
    for (uint32_t i = 0; r != NULL && i < r->judgement.n; i++)
        tried = RULE_BIT(r->judgement.finding[i].rule) == culprit_bit(m->of.z->culprit) ? TRIED_VIOLATES : tried;
    *horizon = r != NULL ? r->c->sim.horizon : NS_NEVER;
    run_free(r);
    return tried;
}

/* The field of the fault that a window is about. */
static ns *number_of(struct listed_fault *f, bool start)
{
    const bool by_amount = fault_table[f->fault.kind].sizes & SIZE_AMOUNT && f->fault.sized != SIZE_LENGTH;
    return start ? &f->fault.at : by_amount ? &f->fault.amount : &f->fault.duration;
}

/* Replays the found file with `value` in the fault `line`. A window also ends at the limits of the search, and where
 * the violation would come after `until`. So the result is TRIED_HOLDS only if a longer run holds too. */
static enum tried try_value(const struct finding_made *m, const char *line, struct listed_fault f, bool start, ns value)
{
    const char *old = strstr(m->text, line);
    char changed[FOUND_LINE_MAX];
    ns *number = number_of(&f, start), end;
    *number = *number < 0 ? -value : value;
    if (old == NULL || value <= 0 || fault_line_text(&m->of.target->sp->c.sim, &f, changed, sizeof changed) == 0)
        return TRIED_UNKNOWN;
    struct text file = {0};
    text_bytes(&file, m->text, (size_t)(old - m->text));
    SAY(&file, "{}{}", (const char *)changed, old + strlen(line));
    enum tried tried = try_text(m, text_c(&file), (struct replay_ending){0}, &end);
    if (tried == TRIED_HOLDS && end <= NS_MAX / 4 &&
        try_text(m, text_c(&file), (struct replay_ending)ENDS_AT(end_beyond_window(end, value)), &end) != TRIED_HOLDS)
        tried = TRIED_UNKNOWN;
    text_free(&file);
    return tried;
}

/* The words in brackets, or nothing. They say only "is enough", because the rule may break again beyond the window.
 * The bounds are rounded inwards to milliseconds, or to a finer unit if that would exclude the fault's own value. */
static struct text window_text(const struct finding_made *m, const char *line, struct listed_fault f,
                               const struct step_window *w)
{
    const ns own = llabs(*number_of(&f, w->start));
    ns unit = NS_PER_MS;
    while (unit > 1 && ((w->values.least + unit - 1) / unit * unit > own || w->values.most / unit * unit < own))
        unit /= 1000;
    const ns least = (w->values.least + unit - 1) / unit * unit, most = w->values.most / unit * unit;
    if (least >= most || least > own || (least > 0 && try_value(m, line, f, w->start, least) != TRIED_VIOLATES))
        return (struct text){0};
    if (try_value(m, line, f, w->start, most + unit) == TRIED_HOLDS &&
        try_value(m, line, f, w->start, most) == TRIED_VIOLATES)
        return PHRASE(w->start ? "it may begin at any time from {:duration} to {:duration}"
                               : "{:duration} to {:duration} is enough",
                      least, most);
    return PHRASE("[?[?it may begin as early as {:duration}|{:duration} is enough]]",
                  least < own && try_value(m, line, f, w->start, least - unit) == TRIED_HOLDS, w->start, least, least);
}

/* Describes a crash or pause in the middle of a broadcast; empty if the run has none at this time. */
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

/* Describes a start or a message that the search delayed to change the order of events, usually by nanoseconds. */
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
                                    uint32_t i, uint32_t *windows)
{
    const struct finding_told *f = &m->of;
    const struct step step = lines->made.row[i];
    const struct space *sp = f->player->sp;
    const ns at = step_time(f->player, step);
    if (step_varies_order(sp, step) || step_is_phase(sp, step))
        return (struct key_event){.at = at, .words = lost_tie(sp, step, &lines->fault[i])};
    const struct text as_one = lines->fault[i].fault.unsent != 0 ? interrupted_broadcast(r, at) : (struct text){0};
    if (as_one.n > 0 || as_one.failed)
        return (struct key_event){.at = at, .words = as_one};
    struct text words = PHRASE("[?|fault: ]{:shown}", step_is_timing(f->target->sp, step),
                               fault_words(&f->player->sp->c, lines->fault[i]));
    const size_t without_window = words.n;
    for (const struct step_window *w = f->z->window; w < f->z->window + f->z->n_windows && m->text != NULL; w++)
        if (schedule_find(&lines->made, w->step.address, w->step.fault) == i && (!w->start || f->o->verbose) &&
            !is_reached(f->z->culprit))
            SAY(&words, "[ ({})]", window_text(m, lines->line[i], lines->fault[i], w));
    *windows += words.n > without_window;
    return (struct key_event){.at = at, .words = words};
}

static bool line_contains(const char *text, uint32_t line, const char *words)
{
    for (; line > 1 && strchr(text, '\n') != NULL; line--)
        text = strchr(text, '\n') + 1;
    const char *found = strstr(text, words);
    return found != NULL && found < text + strcspn(text, "\n");
}

/* Collects the faults that the file itself has. One of the search has the time and the line of an added step. */
static uint32_t own_faults(const struct run *r, const struct finding_made *m, const struct found_lines *added,
                           struct key_event *out)
{
    uint32_t kept = 0;
    for (uint32_t i = 0, n = key_events_of_faults(r, out, OWN_FAULTS_SHOWN); i < n; i++) {
        bool is_added = false;
        for (uint32_t k = 0; k < added->n; k++)
            is_added |= step_time(m->of.player, added->made.row[k]) == out[i].at &&
                        (out[i].line == 0 || line_contains(m->text, out[i].line, added->line[k]));
        if (is_added)
            text_free(&out[i].words);
        else
            out[kept++] = out[i];
    }
    return kept;
}

/* Comments out each fault's line in turn, and marks the fault if the rule still breaks. A marked line stays out, so
 * all marked faults can be removed together. */
static void mark_needless(const struct finding_made *m, struct key_event *faults, uint32_t n)
{
    char *text = text_copied(m->text, m->length);
    for (uint32_t i = 0; text != NULL && i < n && !is_reached(m->of.z->culprit); i++) {
        char *at = text;
        for (uint32_t line = 1; line < faults[i].line && strchr(at, '\n') != NULL; line++)
            at = strchr(at, '\n') + 1;
        const char first = *at;
        if (faults[i].line == 0 || first == '\0')
            continue;
        *at = '#';
        if (try_text(m, text, (struct replay_ending){0}, &(ns){0}) == TRIED_VIOLATES)
            text_add(&faults[i].words, " (not needed)");
        else
            *at = first;
    }
    free(text);
}

/* Whether the sentence has a line number. The user's own text stands in quotes, and does not count. */
static bool names_a_line(const char *sentence)
{
    char quote = 0;
    for (const char *at = sentence; *at != '\0'; at++) {
        if (quote == 0 && strncmp(at, "line ", 5) == 0 && at[5] >= '1' && at[5] <= '9')
            return true;
        if (*at == quote)
            quote = 0;
        else if (quote == 0 && (*at == '"' || *at == '`'))
            quote = *at;
    }
    return false;
}

void finding_add_events(struct text *t, const struct finding_made *m, const struct found_lines *lines)
{
    const struct shrunk *z = m->of.z;
    struct key_event all[SCHEDULE_MAX + OWN_FAULTS_SHOWN + KEY_EVENTS_MAX];
    struct run *r = m->text != NULL ? replay_text(m->text, (struct replay_ending){0}) : NULL;
    uint32_t n = 0, windows = 0;
    if (r != NULL && !is_reached(z->culprit) && !is_error(z->culprit)) /* an error would name the found file's line */
        n = key_events_of(r, lowest_bit(culprit_bit(z->culprit)), all);
    for (uint32_t i = 0; i < n; i++)
        SAY(&all[i].words, "[? (the line is that of the found file)]", names_a_line(text_c(&all[i].words)));
    const struct key_event last = n > 0
                                      ? all[--n]
                                      : (struct key_event){
                                            .at = z->at,
                                            .words = PHRASE("the run {}", finding_predicate(m->of.target, z->culprit))};
    if (r != NULL && m->of.target->sp->own > 0) {
        const uint32_t own = own_faults(r, m, lines, all + n);
        mark_needless(m, all + n, own);
        n += own;
    }
    for (uint32_t i = 0; i < lines->n; i++)
        if (schedule_find(&lines->made, lines->made.row[i].address, lines->made.row[i].fault) == i)
            all[n++] = fault_event(m, r, lines, i, &windows);
    all[n++] = last;
    key_events_add(t, all, n, 2);
    SAY(t, "[?Each duration in parentheses was tested with the other faults unchanged.\n]", windows > 1);
    run_free(r);
}
