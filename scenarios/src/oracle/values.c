/* SPDX-License-Identifier: MIT
 *
 * values.c - reads the result of a run from the simulator's state, and iterates over two results side by side.
 *
 * A result is a sparse map from places to values (scenarios/src/runner/result.h). It has only the subjects that are
 * compared (result_part.h). Equivalent states must give equal results, so:
 *
 *  1. The entries are sorted by place_order(), each place occurs once, and `none` is not stored.
 *  2. A name is stored as a text.
 *  3. Where keys differ from run to run, rows, values and side effects are counted without their keys.
 */
#include "scenarios/src/oracle/result_part.h"

static int place_order(const struct result_place *a, const struct result_place *b)
{
    uint64_t x = (uint64_t)a->kind << 48 | (uint64_t)a->index << 32 | (uint64_t)a->column << 16 | a->tag;
    uint64_t y = (uint64_t)b->kind << 48 | (uint64_t)b->index << 32 | (uint64_t)b->column << 16 | b->tag;
    if (x != y)
        return x < y ? -1 : 1;
    return (a->key > b->key) - (a->key < b->key);
}

/* A name and a text that read alike are equal. */
static struct value plain(struct value v)
{
    return (struct value){v.tag == TAG_NONE ? 0 : v.v, v.tag == TAG_NAME ? TAG_TEXT : v.tag};
}

static struct result_place place_of(enum place_kind kind, uint32_t index, uint32_t column, struct value key)
{
    return (struct result_place){(uint16_t)kind, (uint16_t)index, (uint16_t)column, (uint16_t)plain(key).tag,
                                 plain(key).v};
}

/* Inserts by insertion sort, because entries come nearly in order. Only counts come twice, and they are added up. */
static void put(struct result *r, struct result_place place, struct value value)
{
    uint32_t i = r->n;
    if (value.tag == TAG_NONE)
        return;
    while (i > 0 && place_order(&r->entry[i - 1].place, &place) > 0)
        i--;
    if (i > 0 && place_order(&r->entry[i - 1].place, &place) == 0) {
        r->entry[i - 1].value.v += value.v;
        return;
    }
    memmove(&r->entry[i + 1], &r->entry[i], (r->n++ - i) * sizeof *r->entry);
    r->entry[i] = (struct result_entry){place, plain(value)};
}

static const struct value one = {1, TAG_INT}, no_key = {0, TAG_NONE};

/* Whether `key` names a row whose name differs from run to run. This matters because a side effect without a key of its
 * own takes the name of its job. */
static bool is_row_that_varies(const struct subjects *x, struct value key)
{
    const struct model_plan *p = x->p;
    for (uint32_t row = 0; key.tag == TAG_NAME && row < p->n_rows; row++)
        if (p->rows[row].name == key.v)
            return is_spare_row(p, row) || x->traits[x->tables + p->rows[row].table] & TRAIT_KEYS_VARY;
    return false;
}

static void read_effects(const struct subjects *x, struct sim *s, struct result *r)
{
    struct effect_count e;
    for (uint32_t i = 0; (e = query_effect(s, i)).count > 0; i++) {
        uint32_t subject = subject_of_effect(x, e.name);
        if (subject == x->n || x->left_out[subject] != LEFT_IN)
            continue;
        bool varies = x->traits[subject] & TRAIT_KEYS_VARY || is_row_that_varies(x, e.key);
        put(r, place_of(PLACE_EFFECT, e.name, 0, varies ? no_key : e.key), (struct value){e.count, TAG_INT});
    }
}

/* The time of a claim differs from run to run, so a result says only whether there was one. */
static struct value read_cell(const struct model_plan *p, struct sim *s, const struct column_plan *column,
                              uint32_t cell)
{
    const struct value v = query_cell(s, cell);
    if (column->is_claim_time && v.tag == TAG_NS && (v.tag != p->cells[cell].tag || v.v != p->cells[cell].v))
        return RESULT_NEW_TIME;
    return v;
}

static void read_row(const struct subjects *x, struct sim *s, uint32_t row, struct result *r)
{
    const struct model_plan *p = x->p;
    uint32_t table = p->rows[row].table;
    const struct table_plan *t = &p->tables[table];
    bool judged = x->left_out[x->tables + table] == LEFT_IN, varies = x->traits[x->tables + table] & TRAIT_KEYS_VARY;
    if (x->ignored_row[row])
        return;
    struct value key = query_row_key(s, row);
    if (key.tag == TAG_NONE)
        return;
    if (t->kind == TABLE_QUEUE && judged && query_is_open(s, row_resource(p, row)))
        put(r, place_of(PLACE_JOB, table, 1, varies ? no_key : key), one);
    judged &= t->kind == TABLE_PLAIN;
    if (t->expiry != 0 && query_cell(s, cell_at(p, row, t->expiry - 1U)).tag == TAG_NS)
        return; /* it is going to expire, and only the timing decides whether it has yet */
    if (judged)
        put(r, place_of(PLACE_ROWS, table, 0, no_key), one);
    if (judged && !varies)
        put(r, place_of(PLACE_ROW, table, 0, key), one);
    for (uint32_t column = 0, cell = cell_at(p, row, 0); column < t->columns; column++, cell++) {
        if (x->left_out[x->columns + t->first_column + column] != LEFT_IN || x->ignored_cell[cell])
            continue;
        const struct value v = read_cell(p, s, &p->columns[t->first_column + column], cell);
        if (!varies)
            put(r, place_of(PLACE_CELL, table, column, key), v);
        else if (v.tag != TAG_NONE)
            put(r, place_of(PLACE_COUNT, table, column, v), one);
    }
}

uint32_t result_capacity(const struct subjects *x)
{
    const struct model_plan *p = x->p;
    return 1 + p->effects + p->n_registers + p->n_tables + p->n_rows + p->n_cells + p->n_jobs;
}

static void drop_hidden(const struct subjects *x, struct result *r)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < r->n; i++)
        if (x->component[subject_of_place(x, r->entry[i].place)] & ~x->hidden)
            r->entry[n++] = r->entry[i];
    r->n = n;
}

/* The hash of a result is the sum of these, so that one entry can change without a look at the others. */
static uint64_t entry_hash(const struct result_entry *e)
{
    const uint64_t place = (uint64_t)e->place.kind << 56 | e->value.tag << 48 | (uint64_t)e->place.index << 32 |
                           (uint64_t)e->place.column << 16 | e->place.tag;
    return hash_mix(hash_mix(hash_mix(place) + (uint64_t)e->place.key) + (uint64_t)e->value.v);
}

/* Reads a result without its hash. Of the registers, only the range `keys` is read. */
static void read_with_keys(const struct subjects *x, struct sim *s, struct ids keys, struct result *r)
{
    const struct model_plan *p = x->p;
    r->n = 0;
    read_effects(x, s, r);
    for (uint32_t i = keys.first; i < keys.first + keys.n; i++)
        if (x->left_out[i] == LEFT_IN)
            put(r, place_of(PLACE_KEY, i, 0, no_key), query_register(s, (uint16_t)i));
    for (uint32_t row = 0; row < p->n_rows; row++)
        read_row(x, s, row, r);
    for (uint32_t i = 0; i < p->n_jobs; i++)
        if (x->left_out[x->queues + p->jobs[i].queue] == LEFT_IN && query_is_open(s, job_resource(p, i)))
            put(r, place_of(PLACE_JOB, p->jobs[i].queue, 0, (struct value){p->jobs[i].name, TAG_TEXT}), one);
    ASSERT(r->n <= result_capacity(x));
    if (x->hidden != 0)
        drop_hidden(x, r);
}

void result_read(const struct subjects *x, struct sim *s, struct result *r)
{
    read_with_keys(x, s, (struct ids){0, x->p->n_registers}, r);
    r->hash = 0;
    for (const struct result_entry *e = r->entry; e < r->entry + r->n; e++)
        r->hash += entry_hash(e);
}

uint64_t observed_result_hash(const struct subjects *x, struct observer *o, struct result *scratch)
{
    const struct ids keys = query_take_changed_keys(o->r->sim);
    uint64_t rest = 0;
    for (uint32_t i = keys.first; i < keys.first + keys.n; i++) {
        o->keys_hash -= o->key_hash[i];
        o->key_hash[i] = 0;
    }
    read_with_keys(x, o->r->sim, keys, scratch);
    for (const struct result_entry *e = scratch->entry; e < scratch->entry + scratch->n; e++)
        if (e->place.kind == PLACE_KEY)
            o->keys_hash += o->key_hash[e->place.index] = entry_hash(e);
        else
            rest += entry_hash(e);
    return o->keys_hash + rest;
}

struct result result_kept(struct arena *arena, const struct result *r)
{
    struct result kept = {r->n, arena_alloc(arena, (r->n + 1) * sizeof *r->entry), r->hash};
    if (kept.entry == NULL)
        return (struct result){0};
    memcpy(kept.entry, r->entry, r->n * sizeof *r->entry);
    return kept;
}

struct value result_value(const struct result *r, struct result_place place)
{
    for (const struct result_entry *e = r->entry; e < r->entry + r->n; e++)
        if (place_order(&e->place, &place) == 0)
            return e->value;
    return no_key;
}

int64_t result_effects(const struct result *r, name_id effect)
{
    int64_t n = 0;
    for (const struct result_entry *e = r->entry; e < r->entry + r->n; e++)
        if (e->place.kind == PLACE_EFFECT && e->place.index == effect)
            n += e->value.v;
    return n;
}

bool result_next_pair(const struct result *a, const struct result *b, uint32_t *i, uint32_t *k, struct result_pair *out)
{
    if (*i == a->n && *k == b->n)
        return false;
    int order = *i == a->n ? 1 : *k == b->n ? -1 : place_order(&a->entry[*i].place, &b->entry[*k].place);
    *out = (struct result_pair){order <= 0 ? a->entry[*i].place : b->entry[*k].place, no_key, no_key};
    if (order <= 0)
        out->a = a->entry[(*i)++].value;
    if (order >= 0)
        out->b = b->entry[(*k)++].value;
    return true;
}
