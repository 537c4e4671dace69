/* SPDX-License-Identifier: MIT
 *
 * diagnosis_words.c - see diagnosis_words.h.
 */
#include "reports/verdict/diagnosis_words.h"

#include <string.h>

#include "reports/text/json.h"
#include "reports/text/template.h"
#include "scenarios/src/files/files.h"

struct text diagnosis_name(struct diagnosis d)
{
    const char *name = classic_table[d.classic].name;
    if (d.classic == CLASSIC_NONE)
        return PHRASE("[{}]", fallback_name(d));
    if (!d.is_split_brain)
        return PHRASE("{}", name);
    const char *remark = strstr(name, " (");
    struct text t = PHRASE("split-brain (");
    text_bytes(&t, name, remark == NULL ? strlen(name) : (size_t)(remark - name));
    SAY(&t, "[?, {}|)]", remark != NULL, remark == NULL ? "" : remark + strlen(" ("));
    return t;
}

struct text diagnosis_with_line(struct diagnosis d)
{
    return PHRASE("{}[? in line {}]", diagnosis_name(d), d.line > 0, d.line);
}

static struct text example_words(const char *example)
{
    char place[PLACE_BYTES];
    if (strchr(example, '/') == NULL)
        return PHRASE("`{fencepost} new {}`", example);
    return PHRASE("{:shown}", file_on_disk(example, place));
}

struct text classic_fix_words(const struct classic_row *row, const char *safeguard)
{
    return PHRASE("{}[ (`with {}`)]. {}. For an example, see {}.", row->fix, safeguard, row->advice,
                  example_words(row->example));
}

struct text diagnosis_advice(struct diagnosis d, const struct scenario *s, const struct compiled *c, bool says_which)
{
    const struct classic_row *row = &classic_table[d.classic];
    if (d.classic == CLASSIC_NONE || lesson_case(s) >= 0)
        return (struct text){0};
    const bool can_switch_on = row->gate < GATES && (c->model.removed & ~c->idle) >> row->gate & 1;
    return PHRASE("The textbook's fix[? for the mistake in line {}], not tested here: {}", says_which, d.line,
                  classic_fix_words(row, can_switch_on ? gate_table[row->gate].name : NULL));
}

void diagnosis_json(struct text *t, struct diagnosis d)
{
    struct text name = diagnosis_name(d);
    JSON_FIELDS(t, "failure", classic_table[d.classic].id, "failure_name", name.n > 0 ? text_c(&name) : NULL);
    json_number_or_null(t, "failure_line", d.line > 0, d.line);
    text_done(t, &name);
}
