/* SPDX-License-Identifier: MIT
 *
 * history_stores.c - the values of registers and columns, and the highest tokens that a store has seen.
 *
 * The columns that `as lock` or `as queue` names have no spans here: the row's attempts show them.
 *
 * A *register* is one key of a store. A *mark* is the highest fencing token that a store has seen from one issuer
 * (model/services/store.c). Each write ends the previous SPAN_VALUE and begins another. A restore from a backup follows
 * the `before` links back to the time of the backup. history.h defines the other terms.
 */
#include "scenarios/src/history/history_part.h"

static struct span *set_value(struct history *h, name_id store, name_id writer, name_id of, struct value v)
{
    struct span *s = span_replace(h, of, span_begin(h, SPAN_VALUE, lane_of(h, store), lane_of(h, writer), of));
    s->value = v;
    return s;
}

static void set_cell(struct history *h, name_id cell, name_id writer, struct value v)
{
    const struct table_plan *table = &h->roster->tables[h->roster->rows[h->names[cell].row].table];
    if (!column_has_meaning(table, h->names[cell].column))
        set_value(h, table->name, writer, cell, v);
}

static const struct store_plan *store_of(const struct history *h, const struct record *r)
{
    const struct store_plan *store = h->roster->stores;
    while (store->name != r->actor && store + 1 < h->roster->stores + h->roster->n_stores)
        store++;
    return store;
}

/* A mark guards one register or the whole store. Stores are numbered after the registers. */
static uint32_t mark_key(const struct history *h, const struct record *r, uint32_t reg)
{
    return store_of(h, r)->marks_per_key ? reg
                                         : h->roster->n_registers + (uint32_t)(store_of(h, r) - h->roster->stores);
}

static void raise_mark(struct history *h, const struct record *r, uint32_t reg, int source_field, int issuer_field)
{
    name_id issuer = field_name(r, r->tag[source_field] != TAG_NONE ? source_field : issuer_field);
    struct value token = field_value(r, FIELD_TOKEN);
    uint32_t key = mark_key(h, r, reg);
    struct span *mark = NULL;
    FOR_OPEN (s, h, SPAN_MARK)
        if (s->key == key && history_name(h, s->of)->resource == history_name(h, issuer)->resource)
            mark = s;
    if (token.tag != TAG_INT || (mark != NULL && token.v <= mark->token.v))
        return;
    span_end(h, mark);
    mark = span_begin(h, SPAN_MARK, history_lane(h, r), lane_of(h, r->object), issuer);
    mark->token = token;
    mark->key = key;
}

static void forget_marks(struct history *h, const struct record *r, uint32_t reg)
{
    FOR_OPEN (s, h, SPAN_MARK)
        if (s->key == mark_key(h, r, reg))
            span_end(h, s);
}

static uint32_t register_of(const struct history *h, const struct record *r, int key_field)
{
    uint32_t reg = history_name(h, field_name(r, key_field))->reg;
    return reg != NONE16 ? reg : store_of(h, r)->first_register;
}

static void committed(struct history *h, const struct record *r)
{
    uint32_t reg = register_of(h, r, COMMITS_KEY);
    struct span *s = set_value(h, r->actor, r->object, h->roster->registers[reg].name, field_value(r, COMMITS_VALUE));
    s->token = field_value(r, COMMITS_TOKEN);
    raise_mark(h, r, reg, COMMITS_SOURCE, COMMITS_ISSUER);
}

static void removed(struct history *h, const struct record *r)
{
    uint32_t reg = register_of(h, r, REMOVES_KEY);
    span_end(h, h->names[h->roster->registers[reg].name].latest);
    raise_mark(h, r, reg, REMOVES_SOURCE, REMOVES_ISSUER);
    if (!gate_on(h->roster, GATE_LASTING_FENCE))
        forget_marks(h, r, reg);
}

static void forgot(struct history *h, const struct record *r)
{
    const struct name_ref *lost = history_name(h, r->object);
    if (lost->reg != NONE16 || lost->row != NONE16)
        span_end(h, lost->latest);
    if (lost->reg != NONE16)
        forget_marks(h, r, lost->reg);
}

/* No record tells of the rows that a table loses with everything else. */
static void crashed(struct history *h, const struct record *r)
{
    if (field_name(r, CRASHES_LOSING) != h->roster->sim->losing_name[LOSING_EVERYTHING] || is_of_programs(h, r))
        return;
    FOR_OPEN (s, h, SPAN_VALUE)
        if (s->lane == history_lane(h, r) && h->names[s->of].row != NONE16)
            span_end(h, s);
}

static void erased(struct history *h, uint16_t lane, uint16_t resource)
{
    FOR_OPEN (s, h, SPAN_VALUE)
        if (s->lane == lane && h->names[s->of].row != NONE16 &&
            row_resource(h->roster, h->names[s->of].row) == resource)
            span_end(h, s);
}

/* A register, cell, lock, vote, job or row is again what it was when the backup was taken. */
static void revert_state(struct history *h, const struct record *r)
{
    ns taken = r->field[REVERTS_TAKEN];
    const struct span *old = h->names[r->object].latest;
    while (old != NULL && old->first != 0 && old->from >= taken)
        old = old->before;
    bool existed = old != NULL && (span_is_open(old) || old->to >= taken);
    span_end(h, h->names[r->object].latest);
    if (!existed)
        return;
    uint8_t lane = (uint8_t)h->lanes[old->lane].kind;
    if (lane != LANE_STORE && lane != LANE_TABLE &&
        !gate_on_for(h->roster, GATE_DURABLE_GRANT, h->names[old->of].resource)) { /* no grant was on disk */
        if (lane == LANE_QUEUE)
            span_replace(h, r->object, span_begin(h, SPAN_WAITING, old->lane, NONE16, old->of));
        return;
    }
    struct span *s = span_replace(h, r->object, span_begin(h, old->kind, old->lane, old->who, old->of));
    s->token = old->token;
    s->first_token = old->first_token;
    s->value = old->value;
    s->lapsed = old->lapsed;
}

static void revert_mark(struct history *h, const struct record *r)
{
    uint32_t key = mark_key(h, r, h->names[r->object].reg);
    name_id issuer = field_name(r, REVERTS_ISSUER);
    FOR_OPEN (s, h, SPAN_MARK)
        if (s->key == key && s->of == issuer)
            span_end(h, s);
    if (r->tag[REVERTS_TOKEN] == TAG_NONE || key == NONE16)
        return;
    struct span *mark = span_begin(h, SPAN_MARK, history_lane(h, r), NONE16, issuer);
    mark->token = field_value(r, REVERTS_TOKEN);
    mark->key = key;
}

static void reverted(struct history *h, const struct record *r)
{
    if (h->lanes[history_lane(h, r)].kind == LANE_STORE && r->tag[REVERTS_VERSION] == TAG_NONE)
        revert_mark(h, r);
    else
        revert_state(h, r);
}

void history_stores(struct history *h, const struct record *r)
{
    switch (r->verb) {
    case V_COMMITS: committed(h, r); break;
    case V_REMOVES: removed(h, r); break;
    case V_RAISES: raise_mark(h, r, store_of(h, r)->first_register, RAISES_SOURCE, RAISES_ISSUER); break;
    case V_CRASHES: crashed(h, r); break;
    case V_FORGETS: forgot(h, r); break;
    case V_REVERTS: reverted(h, r); break;
    case V_SETS: set_cell(h, r->object, field_name(r, SETS_BY), field_value(r, SETS_VALUE)); break;
    case V_ERASES: erased(h, history_lane(h, r), history_resource(h, r)); break;
    default: break;
    }
}

void history_stores_start(struct history *h)
{
    for (const struct register_plan *r = h->roster->registers; r < h->roster->registers + h->roster->n_registers; r++)
        if (r->first_tag != TAG_NONE)
            set_value(h, h->roster->stores[r->store].name, NONE16, r->name, (struct value){r->first, r->first_tag});
    for (uint32_t i = 0; i < h->roster->n_cells; i++) {
        const struct cell_plan *cell = &h->roster->cells[i];
        if (h->roster->rows[h->names[cell->name].row].listed)
            set_cell(h, cell->name, NONE16, (struct value){cell->v, cell->tag});
    }
}
