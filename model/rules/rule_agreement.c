/* SPDX-License-Identifier: MIT
 *
 * rule_agreement.c - all decisions for one index have the same value.
 *
 * This breaks it: n1 decides "a" at 2, and then n2, or n1 after a restart, decides "b" at 2.
 * This does not: n2 decides "a" at 2 again, or "b" at 3.
 */
#include "model/judge/rule.h"

/* The first decision for an index. Later ones are compared with it, and take no room. */
struct decided {
    int64_t index, value;
    uint32_t record;
    name_id node;
    uint8_t index_tag, value_tag;
};
static_assert(sizeof(struct decided) == 24, "struct decided has no padding");

struct decisions {
    uint64_t n;
    struct decided row[]; /* oldest first */
};

static size_t bytes(const struct roster *p)
{
    return p->decisions == 0 ? 0 : sizeof(struct decisions) + p->decisions * sizeof(struct decided);
}

static struct value index_of(const struct decided *d) { return (struct value){d->index, d->index_tag}; }
static struct value value_of(const struct decided *d) { return (struct value){d->value, d->value_tag}; }

/* A node mostly repeats one of the latest decisions, so the search begins with those. NULL: the index is new. */
static const struct decided *find(const struct judge *j, struct value index)
{
    const struct decisions *all = j->own[INV_AGREEMENT];
    for (uint64_t i = all->n; i-- > 0;)
        if (value_same(j->gauging, j->p, index_of(&all->row[i]), index))
            return &all->row[i];
    return NULL;
}

static void check(struct judge *j, const struct record *r, uint32_t number)
{
    struct decisions *all = j->own[INV_AGREEMENT];
    const struct decided now = {.index = r->field[DECIDES_INDEX],
                                .value = r->field[DECIDES_VALUE],
                                .record = number,
                                .node = judge_process(j, r->actor),
                                .index_tag = r->tag[DECIDES_INDEX],
                                .value_tag = r->tag[DECIDES_VALUE]};
    const struct decided *first = find(j, index_of(&now));
    if (first != NULL) {
        if (!value_same(j->gauging, j->p, value_of(first), value_of(&now)))
            violated(j, INV_AGREEMENT, r, number, first->record, now.node, NONE16);
    } else if (all->n < j->p->decisions) {
        all->row[all->n++] = now;
    } else {
        j->host.decisions_full(j->host.context, r->line);
    }
}

name_id judge_first_decider(const struct judge *j)
{
    const struct decisions *all = j->own[INV_AGREEMENT];
    return j->p->decisions == 0 || all->n == 0 ? NONE16 : all->row[0].node;
}

static void feed_value(const struct judge *j, uint32_t place, struct value v, struct hasher *h)
{
    const uint64_t word = v.tag == TAG_NS ? time_word(j->gauging, v.v) : (uint64_t)v.v;
    feed(h, FEED_RULE + INV_AGREEMENT, place << 8 | (uint32_t)v.tag, word);
}

/* No later verdict depends on who decided, or when. */
static void digest(const struct judge *j, ns now, struct hasher *h)
{
    const struct decisions *all = j->own[INV_AGREEMENT];
    (void)now;
    for (uint32_t i = 0; i < all->n; i++) {
        feed_value(j, 2 * i, index_of(&all->row[i]), h);
        feed_value(j, 2 * i + 1, value_of(&all->row[i]), h);
    }
}

const struct rule rule_agreement = {
    .needs = HAS_DECISIONS,
    .hears = HEARS({V_DECIDES, check}),
    .bytes = bytes,
    .digest = digest,
    .result = "{node} decided {value}[ for index {index}], although another value had been decided",
    .says = SAYS({ANY_VERB, ANY_VERB,
                  "{actor} decided {value}[ for index {index}] at {at}[, but {b.actor} had decided {b.value} at {b.at}]"
                  "[{b.earlier_start}]"}),
};
