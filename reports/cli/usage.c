/* SPDX-License-Identifier: MIT
 *
 * usage.c - see usage.h.
 */
#include "reports/cli/usage.h"

#include <stdio.h>

static struct usage_value value_of(const char *word, const struct placeholder *p, const struct command *c)
{
    struct usage_value v = {word, p, ""};
    int n = snprintf(v.list, sizeof v.list, "%s%s%s", p->key, p->by_command ? "_" : "", p->by_command ? c->name : "");
    ASSERT(n > 0 && (size_t)n < sizeof v.list);
    return v;
}

struct usage usage_of(const struct tables *tables, const struct command *c)
{
    struct usage u = {.command = c};
    unsigned all = 0;
    for (uint32_t i = 0; i < tables->n_commands; i++)
        all |= tables->command[i].bit;
    const struct placeholder *operands = placeholder_of_operands(c);
    if (operands != NULL)
        u.operands = value_of(c->operands, operands, c);
    for (const struct option_word *w = tables->option; w < tables->option + tables->n_options; w++) {
        if (!(w->on & c->bit))
            continue;
        ASSERT(u.n_options < USAGE_OPTIONS_MAX);
        struct usage_option *o = &u.option[u.n_options++];
        *o = (struct usage_option){
            .name = w->name, .sentence = w->sentence, .letter = {w->letter}, .common = w->on == all};
        if (w->value != NULL)
            o->value = value_of(w->value, placeholder_of_option(w), c);
    }
    for (uint32_t i = 0; i < FORMATS; i++)
        if (format_table[i].of & c->bit)
            u.format[u.n_formats++] = &format_table[i];
    return u;
}
