/* SPDX-License-Identifier: MIT
 *
 * situations_command.c - `fencepost situations`: which situations some scenarios reach together, and which none does.
 *
 * With -o it is a page. Its links lead to where `fencepost report` puts the pages of the same files, in the same
 * folder.
 */
#include "reports/counts/coverage.h"

static int complain_contradiction(const struct covered *c)
{
    uint32_t cell = situation_table_contradiction(c);
    if (cell == NONE32)
        return STATUS_GOOD;
    const struct covered_run *run = &c->run[c->situation[cell].run];
    front_complain("%s should be impossible, but %s, case %s reaches it. This is a bug in fencepost",
                   situation_name(cell), c->file[run->file].path, run->name);
    return STATUS_BROKEN;
}

static int put_result(const struct covered *c, const struct options *o)
{
    struct text t = front_report(1);
    if (o->output != NULL)
        situation_page(&t, c);
    else if (o->format == FORMAT_JSON)
        situation_table_json(&t, c);
    else
        situation_table_text(&t, c);
    int status = o->output != NULL ? front_write(o->output, "situations.html", &t) : front_put(&t);
    text_free(&t);
    return status;
}

int command_situations(const struct options *o)
{
    if (o->output != NULL && o->output[0] == '\0') {
        front_complain("--output takes the name of a folder");
        return STATUS_WRONG;
    }
    struct covered c = {.situations_only = true, .pages = ""};
    int status = folder_take(&c.names, "situations.html") ? covered_play(&c, o) : front_no_memory();
    if (status < STATUS_BROKEN)
        status = front_worse(status, complain_contradiction(&c));
    if (status < STATUS_BROKEN && c.n_files > 0)
        status = front_worse(status, put_result(&c, o));
    covered_free(&c);
    return status;
}
