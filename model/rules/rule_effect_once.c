/* SPDX-License-Identifier: MIT
 *
 * rule_effect_once.c - each side effect happens at most once.
 *
 * This breaks it: w1 charges the card and crashes. w2 gets the job and charges it again.
 * This does not: w1 crashes just before it charges the card, and w2 charges it.
 *
 * Two side effects are the same if they have the same name and key. If the key is missing, or differs between attempts
 * (`me`, a clock, a token), the thread's last job takes its place. After a failed claim the thread has no job.
 */
#include "model/judge/rule.h"

struct inv_effect {
    int64_t key; /* or, where it has none, the job */
    name_id name;
    uint16_t tag; /* TAG_NONE: the row is free */
    uint32_t record;
};
static_assert(sizeof(struct inv_effect) == 16, "struct inv_effect has no padding");

static size_t bytes(const struct roster *p) { return p->effects * sizeof(struct inv_effect); }
static struct inv_effect *effects(const struct judge *j) { return j->own[INV_EFFECT_ONCE]; }

void inv_forget_effects(struct judge *j, uint16_t row)
{
    uint32_t kept = 0;
    for (uint32_t i = 0; i < j->p->effects && effects(j)[i].tag != TAG_NONE; i++) {
        struct inv_effect e = effects(j)[i];
        effects(j)[i] = (struct inv_effect){0};
        if (e.tag != TAG_NAME || e.key != resource_name(j->p, row))
            effects(j)[kept++] = e;
    }
}

bool effect_key_counts(const struct record *r)
{
    bool of_attempt = record_has(r, EFFECTS_ATTEMPT) || (record_has(r, EFFECTS_VARIES) && record_has(r, EFFECTS_JOB));
    return record_has(r, EFFECTS_KEY) && !of_attempt;
}

/* Two effects are the same if name and key are. The job stands in for a key that is missing, or that differs from
 * attempt to attempt. Without either, none is the same as another. */
static void check(struct judge *j, const struct record *r, uint32_t number)
{
    int known_by = effect_key_counts(r) ? EFFECTS_KEY : EFFECTS_JOB;
    struct value key = {r->field[known_by], r->tag[known_by]};
    if (key.tag == TAG_NONE)
        return;
    for (uint32_t i = 0; i < j->p->effects; i++) {
        struct inv_effect *e = &effects(j)[i];
        if (e->tag == TAG_NONE) {
            *e = (struct inv_effect){key.v, (name_id)r->field[EFFECTS_VALUE], (uint16_t)key.tag, number};
            return;
        }
        bool same_key = value_same(j->gauging, j->p, (struct value){e->key, e->tag}, key);
        if (e->name == r->field[EFFECTS_VALUE] && same_key) {
            violated(j, INV_EFFECT_ONCE, r, number, e->record, judge_process(j, r->actor), e->name);
            return;
        }
    }
}

static void digest(const struct judge *j, ns now, struct hasher *h)
{
    (void)now;
    for (uint32_t i = 0; i < j->p->effects && effects(j)[i].tag; i++) {
        const struct inv_effect *e = &effects(j)[i];
        uint64_t key = e->tag == TAG_NAME ? (name_id)e->key : (uint64_t)e->key;
        feed(h, FEED_EFFECT, 0, hash_mix(key) ^ both(e->name, e->tag));
    }
}

const struct rule rule_effect_once = {
    .hears = HEARS({V_EFFECTS, check}),
    .bytes = bytes,
    .digest = digest,
    .result = "{node} repeated the side effect {effect}",
    .says = SAYS({ANY_VERB, ANY_VERB,
                  "{did}[ with key {lasting_key}| for {job}] again at {at}[, after {b.actor} did it at {b.at}]"}),
};
