/* SPDX-License-Identifier: MIT
 *
 * values.c - reads the result of a run from the simulator's state, and iterates over two results side by side.
 *
 * A result is a sparse map from places to values (scenarios/src/runner/result.h). It has only the subjects that are
 * compared (result_part.h), and is a canonical form: equivalent states give equal entries, and so equal hashes.
 *
 * Example: one run inserts the rows 17 and 18 with the state "paid", and another the rows 17 and 19, because their keys
 * are tokens. Both results are "the table has 2 rows" and "2 rows have the state paid".
 *
 * The dangerous error is to drop or merge too much: a harmful state then has the same result as a right one.
 *
 * What must stay true:
 *  1. The entries are sorted by place_order(), each place occurs once, and `none` is not stored.
 *  2. A name is stored as a text.
 *  3. Where keys differ from run to run, rows, values and side effects are counted without their keys. Counts cannot
 *     tell (alice, 10) and (bob, 20) from (alice, 20) and (bob, 10), so PLACE_ROW_CONTENTS does that.
 *  4. A time, token or generated value that a step has written is stored as a placeholder. PLACE_LINKS tells which
 *     places share one.
 *  5. A row that has expired since the last write to its table counts as if it were still there.
 */
#include "scenarios/src/oracle/result_part.h"

static const struct value one = {1, TAG_INT}, none = {0, TAG_NONE};

/* The `column` of a PLACE_JOB says what its `index` is. */
enum { JOB_OF_QUEUE = 0, JOB_OF_TABLE = 1 };

static inline uint64_t packed_without_key(const struct result_place *place)
{
    return (uint64_t)place->kind << 48 | (uint64_t)place->index << 32 | (uint64_t)place->column << 16 | place->tag;
}

static int place_order(const struct result_place *a, const struct result_place *b)
{
    const uint64_t packed_a = packed_without_key(a), packed_b = packed_without_key(b);
    if (packed_a != packed_b)
        return packed_a < packed_b ? -1 : 1;
    return (a->key > b->key) - (a->key < b->key);
}

bool is_same_place(struct result_place a, struct result_place b) { return place_order(&a, &b) == 0; }

bool entry_is_higher(const struct result_entry *a, const struct result_entry *b)
{
    const int order = place_order(&a->place, &b->place);
    if (order != 0)
        return order > 0;
    return a->value.v != b->value.v ? a->value.v > b->value.v : a->value.tag > b->value.tag;
}

static inline struct value canonical(struct value value)
{
    if (value.tag == TAG_NONE)
        return none;
    if (value.tag == TAG_NAME)
        value.tag = TAG_TEXT;
    return value;
}

static inline struct result_place place_of(enum place_kind kind, uint32_t index, uint32_t column, struct value key)
{
    key = canonical(key);
    return (struct result_place){(uint16_t)kind, (uint16_t)index, (uint16_t)column, (uint16_t)key.tag, key.v};
}

/* Inserts by insertion sort, because entries come nearly in order. Only counts come twice, and they are added up. */
static void put(struct result *result, struct result_place place, struct value value)
{
    if (value.tag == TAG_NONE)
        return;
    uint32_t i = result->n;
    while (i > 0 && place_order(&result->entry[i - 1].place, &place) > 0)
        i--;
    if (i > 0 && place_order(&result->entry[i - 1].place, &place) == 0) {
        result->entry[i - 1].value.v += value.v;
        return;
    }
    memmove(&result->entry[i + 1], &result->entry[i], (result->n - i) * sizeof *result->entry);
    result->entry[i] = (struct result_entry){place, canonical(value)};
    result->n++;
}

/* --- reading a result --------------------------------------------------------------------------------------------- */

/* Whether `key` names a row whose name differs from run to run. This matters because a side effect without a key of its
 * own takes the name of its job. A *spare* row takes any key that has no row of its own. */
static bool is_row_that_varies(const struct subjects *subjects, struct value key)
{
    const struct model_plan *plan = subjects->p;
    if (key.tag != TAG_NAME)
        return false;
    for (uint32_t row = 0; row < plan->n_rows; row++) {
        if (plan->rows[row].name != key.v)
            continue;
        const uint32_t table_subject = subjects->tables + plan->rows[row].table;
        return is_spare_row(plan, row) || subjects->traits[table_subject] & TRAIT_KEYS_VARY;
    }
    return false;
}

/* A result that is being read. */
struct reading {
    const struct subjects *subjects;
    struct sim *sim;
    struct result *result;
    uint32_t n_links; /* in subjects->links */
};

static void add_link(struct reading *r, uint32_t subject, struct value value, struct link link)
{
    const struct source source = r->subjects->source[subject];
    const uint32_t copy_of = r->subjects->copy_of[subject];
    const bool is_linked = copy_of != 0 ? value.tag == TAG_INT || value.tag == TAG_NS
                                        : source.kind == SOURCE_GENERATED && value.tag == TAG_INT;
    if (!is_linked || !(r->subjects->component[subject] & ~r->subjects->hidden))
        return;
    link.value = value.v;
    link.generator = copy_of != 0 ? INT64_MIN + copy_of : source.detail;
    link.hash = hash_step(link.hash, subject);
    r->subjects->links[r->n_links++] = link;
}

/* `initial` is what the place held before any step wrote it. */
static struct value with_placeholder(struct source source, struct value value, struct value initial)
{
    const bool is_initial = value.tag == initial.tag && value.v == initial.v;
    if (!source_varies(source) || is_initial || (value.tag != TAG_INT && value.tag != TAG_NS))
        return value;
    if (value.tag == TAG_NS && source.kind != SOURCE_TOKEN)
        return RESULT_NEW_TIME;
    return source.kind == SOURCE_GENERATED ? RESULT_GENERATED : RESULT_NEW_TOKEN;
}

static void read_effects(struct reading *r)
{
    const struct subjects *subjects = r->subjects;
    struct effect_count effect;
    for (uint32_t i = 0; (effect = query_effect(r->sim, i)).count > 0; i++) {
        const uint32_t subject = subject_of_effect(subjects, effect.name);
        if (subject == subjects->n || subjects->left_out[subject] != LEFT_IN)
            continue;
        add_link(r, subject, effect.key, (struct link){.place.kind = PLACE_EFFECT, .row = NONE32});
        if (subjects->traits[subject] & TRAIT_KEYS_VARY || is_row_that_varies(subjects, effect.key))
            effect.key = none;
        put(r->result, place_of(PLACE_EFFECT, effect.name, 0, effect.key), (struct value){effect.count, TAG_INT});
    }
}

/* Only this range of registers gets entries, but all get links. */
static void read_registers(struct reading *r, struct ids range)
{
    const struct subjects *subjects = r->subjects;
    for (uint32_t i = range.first; i < range.first + range.n; i++) {
        if (subjects->left_out[i] != LEFT_IN)
            continue;
        const struct value initial = {subjects->p->registers[i].first, subjects->p->registers[i].first_tag};
        put(r->result, place_of(PLACE_KEY, i, 0, none),
            with_placeholder(subjects->source[i], query_register(r->sim, (uint16_t)i), initial));
    }
    for (uint32_t i = 0; subjects->links != NULL && i < subjects->p->n_registers; i++)
        if (subjects->left_out[i] == LEFT_IN)
            add_link(r, i, query_register(r->sim, (uint16_t)i),
                     (struct link){.place = place_of(PLACE_LINKS, i, LINKS_OF_KEY, none), .row = NONE32});
}

static bool row_will_expire(const struct model_plan *plan, struct sim *sim, uint32_t row)
{
    const struct table_plan *table = &plan->tables[plan->rows[row].table];
    if (table->expiry == 0)
        return false;
    const uint32_t expiry_column = table->expiry - 1U;
    return query_cell(sim, cell_at(plan, row, expiry_column)).tag == TAG_NS;
}

/* For PLACE_ROW_CONTENTS. Both are sums, so the order of the rows does not matter. */
struct table_hashes {
    uint64_t of_values, of_rows;
};

static uint64_t cell_hash(uint32_t column, struct value value)
{
    value = canonical(value);
    return hash_mix(hash_mix((uint64_t)column * TAGS + value.tag) + (uint64_t)value.v);
}

/* A row that is there, or the copy of one that has expired. */
struct found_row {
    uint32_t number;
    struct value key;
    bool has_expired, is_temporary; /* the second: it has expired, or is going to */
};

static void read_cells(struct reading *r, struct found_row row, struct table_hashes *hashes)
{
    const struct subjects *subjects = r->subjects;
    const struct model_plan *plan = subjects->p;
    const uint32_t index = plan->rows[row.number].table, first_link = r->n_links;
    const struct table_plan *table = &plan->tables[index];
    const bool keys_vary = subjects->traits[subjects->tables + index] & TRAIT_KEYS_VARY;
    uint64_t of_values = 0;
    for (uint32_t column = 0, cell = cell_at(plan, row.number, 0); column < table->columns; column++, cell++) {
        const uint32_t subject = subjects->columns + table->first_column + column;
        if (subjects->left_out[subject] != LEFT_IN || subjects->ignored_cell[cell])
            continue;
        if (row.is_temporary && subject_expires(subjects, subject))
            continue;
        const struct value exact = row.has_expired ? query_expired_cell(r->sim, cell) : query_cell(r->sim, cell);
        const struct value initial = {plan->cells[cell].v,
                                      column + 1 == table->expiry ? TAG_NONE : plan->cells[cell].tag};
        const struct value value = with_placeholder(subjects->source[subject], exact, initial);
        if (value.tag == TAG_NONE)
            continue;
        if (keys_vary)
            put(r->result, place_of(PLACE_COUNT, index, column, value), one);
        else
            put(r->result, place_of(PLACE_CELL, index, column, row.key), value);
        if (keys_vary || subjects->links != NULL)
            of_values += cell_hash(column, value);
        struct value linked = exact;
        const uint32_t group = subjects->copy_group[cell];
        if (subjects->copy_of[subject] != 0 && table->rows > 1 && group != GROUP_OF_KEYS) {
            const uint64_t of_row = keys_vary ? row.number : cell_hash(0, row.key);
            linked.v = (int64_t)hash_step((uint64_t)exact.v, group != 0 ? hash_mix(group) : of_row);
        }
        add_link(r, subject, linked,
                 (struct link){.place = place_of(PLACE_LINKS, index, column, none), .row = row.number});
    }

    uint64_t of_key = plan->rows[row.number].listed ? row.number + 1 : 0; /* a row that the file lists keeps its key */
    if (keys_vary && of_values != 0) {
        hashes->of_values += of_values;
        hashes->of_rows += hash_mix(of_values + of_key);
    }
    if (subjects->links == NULL)
        return;
    if (!keys_vary)
        of_key = cell_hash(0, row.key);
    else if (table->kind == TABLE_PLAIN && subjects->left_out[subjects->tables + index] == LEFT_IN)
        add_link(r, subjects->tables + index, row.key,
                 (struct link){.place = place_of(PLACE_LINKS, index, LINKS_OF_ROWS, none), .row = row.number});
    for (uint32_t i = first_link; i < r->n_links; i++)
        subjects->links[i].hash = hash_step(subjects->links[i].hash, of_values + of_key);
}

static void read_row(struct reading *r, uint32_t number, struct table_hashes *hashes)
{
    const struct subjects *subjects = r->subjects;
    const struct model_plan *plan = subjects->p;
    const uint32_t index = plan->rows[number].table;
    const bool keeps_expired = subjects->keeps_expired >> index & 1;
    struct found_row row = {.number = number, .key = query_row_key(r->sim, number)};
    if (row.key.tag == TAG_NONE && keeps_expired)
        row = (struct found_row){number, query_expired_key(r->sim, number), .has_expired = true};
    if (row.key.tag == TAG_NONE || subjects->ignored_row[number])
        return;
    row.is_temporary = row.has_expired || row_will_expire(plan, r->sim, number);
    const enum table_kind kind = plan->tables[index].kind;
    const bool rows_are_compared = subjects->left_out[subjects->tables + index] == LEFT_IN;
    const bool keys_vary = subjects->traits[subjects->tables + index] & TRAIT_KEYS_VARY;

    if (kind == TABLE_QUEUE && rows_are_compared && query_is_open(r->sim, row_resource(plan, number)))
        put(r->result, place_of(PLACE_JOB, index, JOB_OF_TABLE, keys_vary ? none : row.key), one);
    if (row.is_temporary && !keeps_expired)
        return; /* only the timing decides whether it has expired yet */
    if (kind == TABLE_PLAIN && rows_are_compared) {
        put(r->result, place_of(PLACE_ROWS, index, 0, none), one);
        if (!keys_vary)
            put(r->result, place_of(PLACE_ROW, index, 0, row.key), one);
    }
    read_cells(r, row, hashes);
}

static void read_table(struct reading *r, uint32_t index)
{
    const struct table_plan *table = &r->subjects->p->tables[index];
    struct table_hashes hashes = {0};
    for (uint32_t row = table->first_row; row < (uint32_t)table->first_row + table->rows; row++)
        read_row(r, row, &hashes);
    if (hashes.of_values != 0)
        put(r->result, place_of(PLACE_ROW_CONTENTS, index, 0, (struct value){(int64_t)hashes.of_values, TAG_INT}),
            (struct value){(int64_t)hashes.of_rows, TAG_INT});
}

/* The indexes of entries may differ from run to run, so the taint of an indexed variable includes them. */
static void read_saved(struct reading *r, uint32_t variable)
{
    const struct subjects *subjects = r->subjects;
    const uint32_t subject = subjects->saved + variable, entries = subjects->entries[variable];
    for (uint16_t process = 0; process < (uint16_t)subjects->p->sim->n_processes; process++)
        for (uint32_t i = 0; i == 0 || i < entries; i++) {
            struct value index = none;
            const struct value value = query_saved(r->sim, process, variable + i, entries > 0 ? &index : NULL);
            put(r->result, place_of(PLACE_SAVED, variable, process, index),
                with_placeholder(subjects->source[subject], value, none));
        }
}

static void read_open_jobs(const struct subjects *subjects, struct sim *sim, struct result *result)
{
    const struct model_plan *plan = subjects->p;
    for (uint32_t job = 0; job < plan->n_jobs; job++) {
        const uint32_t queue = plan->jobs[job].queue;
        if (subjects->left_out[subjects->queues + queue] == LEFT_IN && query_is_open(sim, job_resource(plan, job)))
            put(result, place_of(PLACE_JOB, queue, JOB_OF_QUEUE, (struct value){plan->jobs[job].name, TAG_TEXT}), one);
    }
}

/* The most entries that a result can have. It is never 0, so that it can be allocated. */
uint32_t result_capacity(const struct subjects *subjects)
{
    const struct model_plan *plan = subjects->p;
    const uint32_t generators = plan->n_tables + 1 + (subjects->links == NULL ? 0 : subjects->tables / 2);
    return generators + plan->effects + plan->n_registers + 2 * plan->n_tables + plan->n_rows + plan->n_cells +
           plan->n_jobs + n_saved(plan);
}

static void drop_hidden_components(const struct subjects *subjects, struct result *result)
{
    uint32_t kept = 0;
    for (uint32_t i = 0; i < result->n; i++)
        if (subjects->component[subject_of_place(subjects, result->entry[i].place)] & ~subjects->hidden)
            result->entry[kept++] = result->entry[i];
    result->n = kept;
}

/* Reads a result without its hash. Of the registers, only this range is read. */
static void read_entries(const struct subjects *subjects, struct sim *sim, struct ids registers, struct result *result)
{
    result->n = 0;
    result->forgotten = (struct forgotten){0};
    if (subjects->keeps_expired != 0 && subjects->keeps_expired & query_forgotten(sim).tables) {
        result->forgotten = query_forgotten(sim);
        result->forgotten.tables &= subjects->keeps_expired;
    }
    struct reading r = {subjects, sim, result, 0};
    read_effects(&r);
    read_registers(&r, registers);
    for (uint32_t table = 0; table < subjects->p->n_tables; table++)
        read_table(&r, table);
    if (r.n_links > 0)
        summarise_links(subjects->links, r.n_links, result, put);
    for (uint32_t subject = subjects->saved; subject < subjects->effects; subject++)
        if (subjects->left_out[subject] == LEFT_IN)
            read_saved(&r, subject - subjects->saved);
    read_open_jobs(subjects, sim, result);
    ASSERT(result->n <= result_capacity(subjects));
    if (subjects->hidden != 0)
        drop_hidden_components(subjects, result);
}

uint64_t result_entry_hash(const struct result_entry *entry)
{
    const struct result_place *place = &entry->place;
    const uint64_t small_fields = (uint64_t)place->kind << 56 | entry->value.tag << 48 | (uint64_t)place->index << 32 |
                                  (uint64_t)place->column << 16 | place->tag;
    return hash_mix(hash_mix(hash_mix(small_fields) + (uint64_t)place->key) + (uint64_t)entry->value.v);
}

static uint64_t hash_of_forgotten(const struct result *result)
{
    return result->forgotten.tables == 0 ? 0 : hash_step(result->forgotten.tables, result->forgotten.rows);
}

void result_read(const struct subjects *subjects, struct sim *sim, struct result *out)
{
    read_entries(subjects, sim, (struct ids){0, subjects->p->n_registers}, out);
    out->hash = hash_of_forgotten(out);
    for (uint32_t i = 0; i < out->n; i++)
        out->hash += result_entry_hash(&out->entry[i]);
}

uint64_t observed_result_hash(const struct subjects *subjects, struct observer *observer, struct result *scratch)
{
    const struct ids changed = query_take_changed_keys(observer->r->sim);
    for (uint32_t i = changed.first; i < changed.first + changed.n; i++) {
        observer->keys_hash -= observer->key_hash[i];
        observer->key_hash[i] = 0;
    }
    read_entries(subjects, observer->r->sim, changed, scratch);
    uint64_t of_other_places = hash_of_forgotten(scratch);
    for (uint32_t i = 0; i < scratch->n; i++) {
        const struct result_entry *entry = &scratch->entry[i];
        const uint64_t hash = result_entry_hash(entry);
        if (entry->place.kind == PLACE_KEY) {
            observer->key_hash[entry->place.index] = hash;
            observer->keys_hash += hash;
        } else {
            of_other_places += hash;
        }
    }
    return observer->keys_hash + of_other_places;
}

/* --- using a result ----------------------------------------------------------------------------------------------- */

/* A copy in the arena. It is empty if there is no memory. */
struct result result_kept(struct arena *arena, const struct result *result)
{
    struct result kept = *result;
    kept.entry = arena_alloc(arena, (result->n + 1) * sizeof *result->entry);
    if (kept.entry == NULL)
        return (struct result){0};
    memcpy(kept.entry, result->entry, result->n * sizeof *result->entry);
    return kept;
}

struct value result_value(const struct result *result, struct result_place place)
{
    for (uint32_t i = 0; i < result->n; i++)
        if (place_order(&result->entry[i].place, &place) == 0)
            return result->entry[i].value;
    return none;
}

int64_t result_effects(const struct result *result, name_id effect)
{
    int64_t count = 0;
    for (uint32_t i = 0; i < result->n; i++)
        if (result->entry[i].place.kind == PLACE_EFFECT && result->entry[i].place.index == effect)
            count += result->entry[i].value.v;
    return count;
}

/* One step of a merge join. A place that only one result has is `none` in the other. */
static inline bool next_pair(const struct result *a, const struct result *b, uint32_t *i, uint32_t *k,
                             struct result_pair *out)
{
    const bool a_has_more = *i < a->n, b_has_more = *k < b->n;
    if (!a_has_more && !b_has_more)
        return false;
    int order = a_has_more ? -1 : 1;
    if (a_has_more && b_has_more)
        order = place_order(&a->entry[*i].place, &b->entry[*k].place);
    *out = (struct result_pair){order <= 0 ? a->entry[*i].place : b->entry[*k].place, none, none};
    if (order <= 0)
        out->a = a->entry[(*i)++].value;
    if (order >= 0)
        out->b = b->entry[(*k)++].value;
    return true;
}

static bool may_have_expired(const struct result *a, const struct result_pair *pair)
{
    const enum place_kind kind = pair->place.kind;
    const bool is_count = kind == PLACE_ROWS || kind == PLACE_ROW || kind == PLACE_COUNT;
    if ((!is_count && kind != PLACE_CELL) || !(a->forgotten.tables >> pair->place.index & 1))
        return false;
    if (!is_count)
        return pair->a.tag == TAG_NONE;
    return pair->a.v < pair->b.v && (uint64_t)(pair->b.v - pair->a.v) <= a->forgotten.rows;
}

/* A place with a hash comes only if both results have it, and it differs. If one lacks it, the counts differ. */
bool result_next_pair(const struct result *a, const struct result *b, uint32_t *i, uint32_t *k, struct result_pair *out)
{
    while (next_pair(a, b, i, k, out)) {
        const bool both_have_it = out->a.tag != TAG_NONE && out->b.tag != TAG_NONE;
        if (place_is_hash(out->place) ? both_have_it && result_pair_differs(out) : !may_have_expired(a, out))
            return true;
    }
    return false;
}
