/* SPDX-License-Identifier: MIT
 *
 * step_requirement.c - `decide` and `expect`: the steps by which a program tells the rules what must be true.
 *
 * Neither changes anything. The rules `agreement` and `assertion` hear their events.
 */
#include "model/clients/client_part.h"
#include "model/queries/expr.h"

void act_decide(struct m *m, uint16_t client, const struct instr *k)
{
    struct value f[V_DECIDES_FIELDS] = {value_none(), value_none()};
    const bool has_index = instr_token_expr(k) != NONE32;
    if (!expr_value(m, client, k->expr, k->line, &f[DECIDES_VALUE]) ||
        (has_index && !expr_value(m, client, instr_token_expr(k), k->line, &f[DECIDES_INDEX])))
        return;
    if (f[DECIDES_VALUE].tag == TAG_NONE) {
        client_broken(m, client, FAIL_DECIDES_NONE);
    } else if (has_index && f[DECIDES_INDEX].tag != TAG_INT && !value_is_word(f[DECIDES_INDEX])) {
        client_broken(m, client, FAIL_DECISION_INDEX);
    } else if (client_before(m, client, V_DECIDES, NONE16)) {
        client_record(m, client, V_DECIDES, NONE16, f, V_DECIDES_FIELDS);
        client_next(m, client);
    }
}

static void record_false(struct m *m, uint16_t client, const struct instr *k)
{
    struct value f[V_FINDS_FALSE_FIELDS] = {[FALSE_CONDITION] = value_text(k->text)};
    uint32_t n = FALSE_1;
    for (const struct expr_op *op = &m->p->exprs[instr_token_expr(k)]; op->code != EX_END; op++) {
        ASSERT(n < V_FINDS_FALSE_FIELDS);
        const struct var_state *var = op->code == EX_SHARED ? &m->vars[first_shared(m, client) + op->arg]
                                                            : client_variable(m, client, op->arg);
        f[n++] = (struct value){var->v, var->tag};
    }
    if (m->state->false_line == 0)
        m->state->false_line = (uint16_t)k->line;
    client_record(m, client, V_FINDS_FALSE, NONE16, f, n);
}

/* A true condition makes no event, so that an assertion adds nothing to a trace and no point for a fault. */
void act_expect(struct m *m, uint16_t client, const struct instr *k)
{
    bool yes;
    if (!step_truth(m, client, k, &yes))
        return;
    if (!yes)
        record_false(m, client, k);
    client_next(m, client);
}
