/* SPDX-License-Identifier: MIT
 *
 * explain_cause.c - words the "decisive step" of a failure: the event at which a protocol went wrong.
 *
 * scenarios/src/analysis/decisive.c finds that step and its kind. tell_cause() has a sentence for each kind, in the
 * file's own names. For DECISIVE_LOST:
 *
 *     n3 sent "vote" (term=1) to n2 at 1.503s, although it had sent "vote" (term=1) to n1 at 1.002s. Its crash at
 *     1.003s lost my.voted = n1, which line 20 had set and no `save` had kept.
 *
 * A "cure" is a safeguard with which a re-run holds, and its "departure" is an event that the safeguard changes. The
 * sentences say "although" and "after", and claim only what the run or that re-run shows.
 *
 * Records (events) and steps are numbered from 1, and 0 means none. A struct telling is the text being built
 * (explain.h). The template syntax of SAY() and PHRASE() is in reports/text/template.h.
 */
#include "reports/explain/explain_part.h"
#include "reports/page/knowledge.h"
#include "reports/page/page.h"
#include "reports/text/json.h"
#include "reports/text/line.h"
#include "reports/text/node_words.h"
#include "reports/text/template.h"

static const struct record *record_at(const struct telling *k, uint32_t record)
{
    return step_record(&k->x->steps, record);
}

/* `"vote" (term=1)` */
static struct text message_words(const struct telling *k, uint32_t sent)
{
    const struct model_plan *p = k->x->steps.p;
    return PHRASE("{value}[ ({})]", p->sim, record_at(k, sent), message_fields(p, record_at(k, sent)));
}

/* `"vote" (term=1) from n2` */
static struct text arrival_words(const struct telling *k, uint32_t sent)
{
    return PHRASE("{} from {actor}", &k->x->c->sim, record_at(k, sent), message_words(k, sent));
}

/* `sent "vote" (term=1) to n2 at 1.503s`, optionally with `had` before it. */
static struct text deed_words(const struct telling *k, uint32_t record, bool had)
{
    const struct sim_plan *plan = &k->x->c->sim;
    const struct record *r = record_at(k, record);
    struct text t = PHRASE("[?had ]", had);
    if (r->verb == V_SENDS)
        SAY(&t, "sent {} to {object}", plan, r, message_words(k, record));
    else if (r->verb == V_DECIDES)
        SAY(&t, "decided {value}[ for index {}]", plan, r, line_field(plan, r, "at"));
    else if (r->verb == V_TAKES_LEAD)
        SAY(&t, "[?begun|began] to lead[ in term {term}]", plan, r, had);
    else if (r->verb == V_RECEIVED)
        SAY(&t, "acted on {}", arrival_words(k, k->x->decisive.message));
    else
        text_add(&t, "broke the rule");
    SAY(&t, " at {at}", plan, r);
    return t;
}

static struct text event_sentence(const struct telling *k, uint32_t record, bool had)
{
    return PHRASE("{actor} {}", &k->x->c->sim, record_at(k, record), deed_words(k, record, had));
}

static struct text quorum_words(const struct telling *k, const struct quorum *q)
{
    struct text t = PHRASE("after counting ");
    for (uint32_t i = 0; i < q->n; i++)
        SAY(&t, "[?[? and |, ]]{}", i > 0, i + 1 == q->n, arrival_words(k, q->sent[i]));
    return t;
}

static struct text timeout_words(struct telling *k)
{
    const struct instr *receive = step_at(&k->x->steps, k->x->decisive.timeout)->k;
    return PHRASE("after a timeout of `{:shown}` in line {}", compiled_step_text(k->x->c, receive, &k->arena),
                  receive->line);
}

static struct text variable_words(struct telling *k, const struct instr *assignment)
{
    return PHRASE("[{}|a variable]", assigned_name(k->x->c, assignment, &k->arena));
}

static void add_loss(struct telling *k, struct text *t, const struct decisive *d)
{
    const struct steps *s = &k->x->steps;
    const struct executed *step = step_at(s, d->assignment);
    struct value value = {0};
    SAY(t, ", although it {}. Its crash at {:time} lost ", deed_words(k, d->earlier, true), record_at(k, d->crash)->at);
    if (step_sets_entries(step->k) || !step_value(s, step, 0, &value))
        SAY(t, "a change of {}", variable_words(k, step->k));
    else
        SAY(t, "{} = {}", variable_words(k, step->k), rounded_value(s->p->sim, value));
    SAY(t, ", which line {} had set", step->k->line);
    if (!step_sets(s->p, step->k).shared)
        text_add(t, " in a local variable");
    else if (slice_crash_takes_disk(s, record_at(k, d->crash)))
        text_add(t, ", together with its disk");
    else if (!page_hides_fix(k->file->scenario)) /* in a lesson, this would give away the fix */
        text_add(t, " and no `save` had kept");
}

static void add_stale(struct telling *k, struct text *t, const struct decisive *d)
{
    const struct record *old = record_at(k, d->message);
    if (d->own.n > 0)
        SAY(t, ", {}", quorum_words(k, &d->own));
    SAY(t, ". That {value} from {actor} has an old {:name}: it was sent at {at}, and {object} {}", &k->x->c->sim, old,
        k->x->steps.p->sends[old->field[SENDS_SEND]].field[d->field].name, deed_words(k, d->earlier, true));
}

static void add_twice(struct telling *k, struct text *t, const struct decisive *d)
{
    if (d->own.n == 0) {
        text_add(t, ", although it had received that very message before: the network duplicated it");
        return;
    }
    SAY(t, ", {}. So it counted {actor} twice[?: the network had duplicated the message]", &k->x->c->sim,
        record_at(k, d->message), quorum_words(k, &d->own), d->earlier == d->message);
}

static void add_lowering(struct telling *k, struct text *t, const struct decisive *d)
{
    const struct executed *step = step_at(&k->x->steps, d->assignment);
    struct value now = {0};
    (void)step_value(&k->x->steps, step, 0, &now);
    if (record_at(k, d->record)->verb != V_RECEIVED)
        SAY(t, ", after {}", arrival_words(k, d->message));
    SAY(t, ". That made {} go back from {} to {}, in line {}", &k->x->c->sim, variable_words(k, step->k), d->was, now,
        step->k->line);
}

static void add_quorums(struct telling *k, struct text *t, const struct decisive *d)
{
    SAY(t, ", {}. On the other side, {}, {}. [{:name} is on both sides|No node is on both sides]", &k->x->c->sim,
        quorum_words(k, &d->own), event_sentence(k, d->other.record, false), quorum_words(k, &d->other), d->shared);
    if (d->message != 0)
        SAY(t, "; it had answered {}", arrival_words(k, d->message));
}

static void add_trigger(struct telling *k, struct text *t, const struct decisive *d)
{
    if (record_at(k, d->record)->verb == V_RECEIVED)
        return;
    if (d->own.n > 0)
        SAY(t, ", {}", quorum_words(k, &d->own));
    else if (d->message != 0)
        SAY(t, ", after {}", arrival_words(k, d->message));
    else if (d->timeout != 0)
        SAY(t, ", {}", timeout_words(k));
}

/* A line of the file, without its indentation and its comment. */
static struct text line_words_of_file(const struct outcome_file *file, uint32_t line)
{
    struct text t = {0};
    size_t from = 0;
    for (uint32_t n = 1; from < file->n && (n < line || file->source[from] == ' '); from++)
        n += file->source[from] == '\n';
    size_t to = from;
    for (bool quoted = false; to < file->n && file->source[to] != '\n' && (quoted || file->source[to] != '#'); to++)
        quoted ^= file->source[to] == '"';
    while (to > from && (file->source[to - 1] == ' ' || file->source[to - 1] == '\r'))
        to--;
    text_bytes(&t, file->source + from, to - from);
    return t;
}

static void add_cure(struct telling *k, struct text *t, const struct cure *cure)
{
    const struct scenario *s = k->x->scenario;
    if (cure->is_latest)
        SAY(t,
            " The step of {actor} at {at} is the last at which the safeguard {:shown} would have prevented the failure",
            &k->x->c->sim, record_at(k, cure->departure), scenario_gate_name(s, cure->gate));
    else if (cure->departure != 0)
        SAY(t,
            " The step of {actor} at {at} is the first that changes with the safeguard {:shown}, and then the run "
            "holds",
            &k->x->c->sim, record_at(k, cure->departure), scenario_gate_name(s, cure->gate));
    else
        SAY(t, " The run holds with the safeguard {:shown}", scenario_gate_name(s, cure->gate));
    SAY(t, "[: {:shown}] (line {}[: `{:shown}`]).", scenario_gate_text(s, cure->gate), cure->line,
        line_words_of_file(k->file, cure->line));
}

void tell_cause(struct telling *k)
{
    const struct decisive *d = &k->x->decisive;
    struct text *t = &k->cause;
    if (d->kind == DECISIVE_NONE)
        return;
    SAY(t, "{}", event_sentence(k, d->record, false));
    switch (d->kind) {
    case DECISIVE_LOST: add_loss(k, t, d); break;
    case DECISIVE_TWICE: add_twice(k, t, d); break;
    case DECISIVE_STALE: add_stale(k, t, d); break;
    case DECISIVE_LOWERED: add_lowering(k, t, d); break;
    case DECISIVE_TIMEOUT:
        SAY(t, ", {}, [?although|and then] {}", timeout_words(k), d->earlier < d->record,
            event_sentence(k, d->earlier, d->earlier < d->record));
        if (d->earlier < d->record && k->x->invariant != INV_AGREEMENT && k->x->invariant != INV_ONE_LEADER_PER_TERM)
            text_add(t, " and still led");
        break;
    case DECISIVE_BOTH:
        SAY(t, ", although it {}. Both counted it", deed_words(k, d->earlier, true));
        if (d->crash != 0)
            SAY(t, ". In between, at {at}, {actor} crashed", &k->x->c->sim, record_at(k, d->crash));
        break;
    case DECISIVE_QUORUMS: add_quorums(k, t, d); break;
    default: add_trigger(k, t, d); break;
    }
    text_char(t, '.');
    if (k->x->cure.line != 0 && !page_hides_fix(k->x->scenario))
        add_cure(k, t, &k->x->cure);
}

void explain_json_cause(struct text *t, const struct telling *k)
{
    static const char *const kind_word[] = {
        [DECISIVE_LOST] = "lost state",   [DECISIVE_TWICE] = "twice",        [DECISIVE_STALE] = "stale",
        [DECISIVE_LOWERED] = "went back", [DECISIVE_TIMEOUT] = "timeout",    [DECISIVE_BOTH] = "answered both",
        [DECISIVE_QUORUMS] = "quorums",   [DECISIVE_DEPARTURE] = "safeguard"};
    const struct explanation *x = k->x;
    if (x->decisive.kind == DECISIVE_NONE)
        return;
    json_open(t, "cause", '{');
    JSON_FIELDS(t, "kind", kind_word[x->decisive.kind], "text", &k->cause, "record", x->decisive.record - 1);
    if (x->cure.line != 0)
        JSON_FIELDS(t, "gate", scenario_gate_name(x->scenario, x->cure.gate), "line", x->cure.line);
    text_char(t, '}');
}
