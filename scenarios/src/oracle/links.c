/* SPDX-License-Identifier: MIT
 *
 * links.c - compares generated values by which places share them. result_part.h defines the words.
 *
 * The values of `unique` and `next` differ from run to run, so a result has a placeholder for each. But it matters
 * which of them are equal. Example: alice and bob each insert an order with a new id, and a payment that names that id.
 * Without faults, one id is in alice's order and payment, and the other in bob's. If both payments name bob's order,
 * each place still holds "a generated value", and only the links are wrong.
 *
 * This is colour refinement, as in tests for graph isomorphism. A value is named by the places that hold it, and a
 * place by its column and the other contents of its row. A second round adds the names of the row's other values. Two
 * states that differ only in how their values are numbered get the same hash.
 *
 * Each generator gets one entry, because two sequences can give the same number by chance. A time or token that a
 * program writes to several places (`copy_of`) has a generator of its own.
 */
#include "scenarios/src/oracle/result_part.h"

static bool hold_same_value(const struct link *a, const struct link *b)
{
    return a->generator == b->generator && a->value == b->value;
}

static uint64_t hash_in_round(const struct link *links, uint32_t n, const struct link *link, uint32_t round)
{
    uint64_t neighbours = 0;
    for (const struct link *other = links; round > 0 && link->row != NONE32 && other < links + n; other++)
        if (other->row == link->row)
            neighbours += hash_mix(other->hash + other->name[round - 1]);
    return hash_mix(link->hash + neighbours);
}

static void name_values(struct link *links, uint32_t n, uint32_t round)
{
    for (struct link *link = links; link < links + n; link++)
        link->name[round] = 0;
    for (const struct link *link = links; link < links + n; link++) {
        const uint64_t hash = hash_in_round(links, n, link, round);
        for (struct link *other = links; other < links + n; other++)
            if (hold_same_value(link, other))
                other->name[round] += hash;
    }
}

static bool is_first_of_generator(const struct link *links, const struct link *link)
{
    while (links < link && links->generator != link->generator)
        links++;
    return links == link;
}

static bool comes_later(struct result_place a, struct result_place b)
{
    const uint32_t order_a = (uint32_t)a.index << 16 | a.column, order_b = (uint32_t)b.index << 16 | b.column;
    return b.kind != PLACE_LINKS || order_a > order_b;
}

void summarise_links(struct link *links, uint32_t n, struct result *result,
                     void (*add)(struct result *result, struct result_place place, struct value value))
{
    name_values(links, n, 0);
    name_values(links, n, 1);
    for (const struct link *first = links; first < links + n; first++) {
        if (!is_first_of_generator(links, first))
            continue;
        struct result_place place = first->place; /* a later table usually refers to an earlier one, so it is named */
        uint64_t of_places = 0, of_links = 0;
        for (const struct link *link = first; link < links + n; link++) {
            if (link->generator != first->generator)
                continue;
            of_places += hash_mix(link->hash);
            of_links += hash_mix(link->hash + link->name[1]);
            if (link->place.kind == PLACE_LINKS && comes_later(link->place, place))
                place = link->place;
        }
        place.key = (int64_t)of_places;
        place.tag = TAG_INT;
        if (place.kind == PLACE_LINKS) /* side effects alone link no data */
            add(result, place, (struct value){(int64_t)of_links, TAG_INT});
    }
}
