/* SPDX-License-Identifier: MIT
 *
 * caption.c - the one sentence below a picture that gives the cause of its conflict: see causes.h.
 *
 * Each sentence rests on the diagnosis or the decisive step of `explain`, and blames the node that those name. The
 * template syntax of SAY() and PHRASE() is in reports/text/template.h.
 */
#include "reports/page/causes/causes_part.h"

#include "reports/text/line.h"
#include "reports/text/template.h"

static const char *name_of(const struct cause_search *w, name_id node) { return line_name(w->s->p->sim, node); }
static const char *node_of(const struct cause_search *w, uint32_t record) { return name_of(w, node_at(w->s, record)); }
static const struct record *end_of(const struct cause_search *w, int which)
{
    return step_record(w->s, w->side[which].record);
}

static bool has_restarted(const struct cause_search *w, int which)
{
    const struct record *end = end_of(w, which);
    for (const struct record *r = w->s->record; r < end; r++)
        if (r->verb == V_RESTARTS && r->actor == node_at(w->s, w->side[which].record) && r->at >= w->out->since)
            return true;
    return false;
}

static struct text silence_caption(const struct cause_search *w, int blamed)
{
    const struct record *rival = end_of(w, !blamed);
    struct text t = PHRASE("{} took silence for failure, but {} ", node_of(w, w->side[blamed].record),
                           node_of(w, w->side[!blamed].record));
    if (rival->verb == V_DECIDES)
        SAY(&t, "[?had decided|went on to decide] {value}", w->s->p->sim, rival, blamed == 1);
    else if (has_restarted(w, !blamed))
        text_add(&t, "came back from its crash, and led too");
    else
        SAY(&t, "[?still led|was alive, and led too]", blamed == 1);
    return t;
}

static struct text forgotten_caption(const struct cause_search *w, const struct decisive *d)
{
    const struct record *first = step_record(w->s, d->earlier), *second = step_record(w->s, d->record);
    const char *variable = variable_of(w, d->assignment);
    const bool answers_both = first->verb == V_SENDS && second->verb == V_SENDS && first->object != second->object &&
                              first->field[SENDS_KIND] == second->field[SENDS_KIND];
    if (!answers_both)
        return PHRASE("[{}]", w->k->reason);
    return PHRASE("{} answered {object}, forgot [{}|that] in a crash, and answered {b.object} too", w->s->p->sim, first,
                  second, node_of(w, d->record), variable);
}

static struct text voters_of(const struct cause_search *w, const struct side *side)
{
    struct text t = {0};
    uint32_t n = 0, told = 0;
    for (const struct vote *vote = side->vote; vote < side->vote + side->n_votes; vote++)
        n += vote->voter != node_at(w->s, side->record);
    for (uint32_t node = 0; node < w->s->p->sim->names->n; node++)
        for (const struct vote *vote = side->vote; vote < side->vote + side->n_votes; vote++)
            if (vote->voter == node && node != node_at(w->s, side->record)) {
                told++;
                SAY(&t, "[?[? and |, ]]{}", told > 1, told == n, name_of(w, vote->voter));
            }
    return PHRASE("[{}|itself]", t);
}

static struct text small_quorum_caption(const struct cause_search *w)
{
    return PHRASE("{} needed only {}, and {} only {}: the two groups share no node", node_of(w, w->side[0].record),
                  voters_of(w, &w->side[0]), node_of(w, w->side[1].record), voters_of(w, &w->side[1]));
}

static struct text counted_twice_caption(const struct cause_search *w)
{
    for (int i = 1; i >= 0; i--)
        for (const struct vote *a = w->side[i].vote; a < w->side[i].vote + w->side[i].n_votes; a++)
            for (const struct vote *b = w->side[i].vote; b < a; b++)
                if (a->voter == b->voter)
                    return PHRASE("{} counted {} twice", node_of(w, w->side[i].record), name_of(w, a->voter));
    return (struct text){0};
}

static struct text late_lease_caption(const struct cause_search *w)
{
    if (w->x->blamed_step == 0)
        return (struct text){0};
    const bool is_later = step_node(w->s, w->x->blamed_step) == node_at(w->s, w->side[1].record);
    return PHRASE(
        "{} timed its lease from the reply, so it [?began to lead after the lease had gone|still led when the "
        "lease went] to {}",
        node_of(w, w->side[is_later].record), is_later, node_of(w, w->side[!is_later].record));
}

static struct text diagnosis_caption(const struct cause_search *w)
{
    const char *first = node_of(w, w->side[0].record), *second = node_of(w, w->side[1].record);
    switch (w->x->diagnosis.classic) {
    case CLASSIC_SMALL_QUORUM: return small_quorum_caption(w);
    case CLASSIC_COUNTED_TWICE: return counted_twice_caption(w);
    case CLASSIC_LEASE_FROM_REPLY: return late_lease_caption(w);
    case CLASSIC_WALL_CLOCK:
        return PHRASE("A wall clock was wrong, so {} began to lead before the lease of {} was over", second, first);
    case CLASSIC_NO_DRIFT_MARGIN:
        return PHRASE("The clocks ran at different rates, so {} still led when the lease went to {}", first, second);
    default: return (struct text){0};
    }
}

static struct text failure_caption(const struct cause_search *w)
{
    const struct decisive *d = &w->x->decisive;
    const enum classic classic = w->x->diagnosis.classic;
    const bool is_of_silence = classic == CLASSIC_TIMEOUT_TAKEOVER || classic == CLASSIC_DECIDES_ALONE;
    struct text t = diagnosis_caption(w);
    if (t.n > 0)
        return t;
    if (d->kind == DECISIVE_LOST)
        return forgotten_caption(w, d);
    const bool is_of_end = d->record == w->side[0].record || d->record == w->side[1].record;
    if (d->kind == DECISIVE_TIMEOUT && is_of_end && (is_of_silence || classic == CLASSIC_NONE))
        return silence_caption(w, d->record == w->side[1].record);
    if (is_of_silence && (w->timed_out[0] || w->timed_out[1]))
        return silence_caption(w, w->timed_out[1]);
    const uint32_t stale = d->kind == DECISIVE_STALE && d->own.n > 0 ? d->message : w->stale_reply;
    if (stale != 0)
        return PHRASE("{object} had asked again, and took an old {value} from {actor} for the answer", w->s->p->sim,
                      step_record(w->s, stale));
    const bool is_takeover = w->timed_out[0] && !w->timed_out[1] && w->side[0].n_votes + w->side[1].n_votes == 0 &&
                             end_of(w, 0)->verb == V_TAKES_LEAD;
    if (is_takeover && d->kind == DECISIVE_NONE)
        return PHRASE("{} took over after a silence. Then {} [?came back from its crash, and ]began to lead too",
                      node_of(w, w->side[0].record), node_of(w, w->side[1].record), has_restarted(w, 1));
    if (d->kind == DECISIVE_BOTH)
        return PHRASE("{} sent {value} to {object} and to {b.object}, and both counted it", w->s->p->sim,
                      step_record(w->s, d->earlier), step_record(w->s, d->record), node_of(w, d->record));
    return PHRASE("[{}]", w->k->reason);
}

static struct text overlap_caption(const struct cause_search *w)
{
    const struct value older = field_value(end_of(w, 0), TAKES_LEAD_TERM);
    const struct value newer = field_value(end_of(w, 1), TAKES_LEAD_TERM);
    const bool overlap = w->out->end[0].leads_until > end_of(w, 1)->at;
    if (!overlap || older.tag != TAG_INT || newer.tag != TAG_INT || older.v >= newer.v)
        return (struct text){0};
    return PHRASE("{} still leads in term {} when {} wins term {}. Each term has one leader",
                  node_of(w, w->side[0].record), older.v, node_of(w, w->side[1].record), newer.v);
}

static struct text deadlock_caption(const struct cause_search *w)
{
    struct text t = {0};
    for (const struct reason_bar *b = w->out->bars.row; b < LIST_END(&w->out->bars); b++) {
        if (b->kind == REASON_HOLD)
            SAY(&t, "[?, and ]{:name} {}", w->s->p->sim, t.n > 0, w->t->h.lanes[b->lane].name, b->words[0]);
        else
            SAY(&t, " and {}", b->wants);
    }
    return t;
}

static struct text crash_caption(const struct cause_search *w)
{
    const enum classic classic = w->x->diagnosis.classic;
    const bool is_repeated = classic == CLASSIC_DUPLICATE_EFFECT && w->k->failure != NULL &&
                             w->k->failure->invariant == INV_EFFECT_ONCE && w->before_crash->k->op == OP_EFFECT;
    if (classic != CLASSIC_EARLY_ACK && !is_repeated)
        return (struct text){0};
    struct text t = PHRASE("{} ran `{}`, and crashed before `{}`. ",
                           name_of(w, node_of_client(w->s->p, w->before_crash->client)),
                           brief_step(w, w->before_crash->k), brief_step(w, w->prevented));
    if (is_repeated)
        SAY(&t, "{} did it again", name_of(w, w->k->failure->node));
    else
        text_add(&t, "Nobody does it");
    return t;
}

struct text cause_caption(const struct cause_search *w)
{
    if (w->out->has_ends)
        return w->x != NULL ? failure_caption(w) : overlap_caption(w);
    if (w->out->is_focused)
        return deadlock_caption(w);
    return w->before_crash != NULL ? crash_caption(w) : (struct text){0};
}
