/* SPDX-License-Identifier: MIT
 *
 * check_command.c - `fencepost check`: is the design safe, against which faults, and what is the smallest fix?
 */
#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "reports/check/checked.h"
#include "reports/cli/looking.h"
#include "reports/text/template.h"
#include "scenarios/runner/encoding.h"

struct checking {
    struct checked k;
    struct check_options how[DESIGNS_MAX]; /* only --vary needs more than one */
    struct setting setting[DESIGNS_MAX][SETTINGS_MAX + 1];
    struct scenario *varied[DESIGNS_MAX];
    char *values; /* of --vary, cut apart */
    ns begun;
    uint32_t shown_cells, shown_lines; /* on the terminal */
};

/* --- progress ----------------------------------------------------------------------------------------------- */

static void erase_rows(struct checking *c, struct text *t)
{
    SAY(t, "[?\033\\[{}A\033\\[J]", c->shown_lines > 0, c->shown_lines);
    c->shown_lines = 0;
}

/* A terminal shows the rows that are known. The answer takes their place. */
static void show_rows(struct checking *c)
{
    uint32_t known = 0;
    for (uint32_t i = 0; i < c->k.n * ROWS; i++)
        known += c->k.design[i / ROWS].known >> i % ROWS & 1;
    if (known != c->shown_cells && c->k.o->format == FORMAT_TEXT && isatty(STDERR_FILENO)) {
        struct text t = front_report(2);
        looking_progress_end();
        erase_rows(c, &t);
        text_add(&t, "\033[?7l"); /* a line that wraps could not be erased */
        checked_table_text(&t, &c->k, true);
        text_add(&t, "\033[?7h");
        for (size_t i = 0; i < t.n; i++)
            c->shown_lines += t.bytes[i] == '\n';
        (void)front_put_complaint(&t);
        text_free(&t);
    }
    c->shown_cells = known;
    if (c->k.sought_fix)
        looking_progress("looking for the smallest fix");
    else
        looking_progress("%" PRIu32 " of %" PRIu32 " cells", known, c->k.n * ROWS);
}

static bool goes_on(void *context)
{
    struct checking *c = context;
    ns limit = c->k.o->look.time;
    if (looking_stopped())
        c->k.stopped = "it was interrupted";
    else if (limit > 0 && looking_now() - c->begun >= limit)
        c->k.stopped = "--time ran out";
    else
        show_rows(c);
    return c->k.stopped == NULL;
}

/* --- the columns -------------------------------------------------------------------------------------------- */

static int open_design(struct checking *c, const struct check_options *how, const struct scenario *s, uint32_t i)
{
    static struct diags diags;
    struct checked *k = &c->k;
    struct design *d = &k->design[k->n++];
    struct compiled *compiled = design_open(d, how, s, i, &diags) ? scenario_compile(s, i, 0, 0, &diags) : NULL;
    if (compiled == NULL)
        return front_complain_diags(k->l, k->l->file.path, &diags);
    k->predicts_failure[k->n - 1] = compiled->violates && k->o->vary == NULL;
    compiled_free(compiled);
    return STATUS_GOOD;
}

/* The last design joins an earlier one that is the same. */
static void join_design(struct checked *k, uint64_t *hashes)
{
    uint32_t last = k->n - 1, same = 0;
    hashes[last] = design_hash(&k->design[last]);
    while (hashes[same] != hashes[last])
        same++;
    if (same == last)
        return;
    k->design[same].cases |= k->design[last].cases;
    k->predicts_failure[same] |= k->predicts_failure[last];
    design_close(&k->design[--k->n]);
}

static int designs_of_cases(struct checking *c, int32_t chosen)
{
    struct checked *k = &c->k;
    const struct scenario *s = k->l->scenario;
    uint64_t hashes[DESIGNS_MAX];
    for (uint32_t i = 0; i < scenario_cases(s); i++) {
        int status = chosen < 0 || (uint32_t)chosen == i ? open_design(c, c->how, s, i) : -1;
        if (status > STATUS_GOOD)
            return status;
        if (status == STATUS_GOOD)
            join_design(k, hashes);
        if (k->n == DESIGNS_MAX) {
            front_complain(
                "%s: its cases have more than %d designs, which is too many for one table; choose one with --case NAME",
                k->l->file.path, DESIGNS_MAX - 1);
            return STATUS_WRONG;
        }
    }
    for (uint32_t i = 0; i < k->n; i++) {
        uint32_t others = 0;
        for (uint64_t rest = k->design[i].cases; (rest &= rest - 1) != 0;)
            others++;
        k->name[i] = PHRASE("{}[? +{}]", scenario_case_name(s, k->design[i].case_index), others > 0, others);
    }
    return STATUS_GOOD;
}

static int design_of_value(struct checking *c, uint32_t case_index, const char *value)
{
    static struct diags diags;
    struct checked *k = &c->k;
    const struct loaded *l = k->l;
    struct check_options *how = &c->how[k->n];
    bool is_param = design_has_param(l->scenario, k->o->vary);
    size_t n = l->file.n;
    char *text = is_param ? NULL : design_with_option(l->scenario, k->o->vary, value, &n);
    *how = c->how[0];
    how->settings = c->setting[k->n];
    how->n_settings = 0;
    for (uint32_t i = 0; i < k->o->n_settings; i++)
        if (strcmp(k->o->setting[i].name, k->o->vary) != 0)
            c->setting[k->n][how->n_settings++] = k->o->setting[i];
    if (is_param)
        c->setting[k->n][how->n_settings++] = (struct setting){k->o->vary, value};
    else if (text == NULL)
        return front_no_memory();
    struct scenario *s = scenario_parse_using(is_param ? l->bytes : text, n, l->file.path, how->settings,
                                              how->n_settings, file_read_used, &diags);
    bool same = s != NULL && !is_param && scenario_meaning(s) == scenario_meaning(l->scenario) &&
                strstr(text, k->o->vary) == NULL;
    free(text);
    c->varied[k->n] = s;
    if (s == NULL && diags.no_memory)
        return front_no_memory();
    if (s == NULL || same) {
        front_complain("--vary %s=%s: %s", k->o->vary, value,
                       same ? "the file has no param, lock or queue with that name" : diags.row[0].text);
        return STATUS_WRONG;
    }
    k->name[k->n] = PHRASE("{} {}", k->o->vary, value);
    return open_design(c, how, s, case_index);
}

static int designs_of_values(struct checking *c, uint32_t case_index)
{
    int status = STATUS_GOOD;
    c->values = text_copied(c->k.o->values, strlen(c->k.o->values));
    if (c->values == NULL)
        return front_no_memory();
    for (char *value = c->values, *next; value != NULL && status == STATUS_GOOD; value = next) {
        next = strchr(value, ',');
        if (next != NULL)
            *next++ = '\0';
        if (c->k.n == DESIGNS_MAX - 1 || value[0] == '\0' || strpbrk(value, " \t\r\n#") != NULL) {
            front_complain("--vary takes 1 to %d values of one word each, as in --vary ttl=10s,30s,1m",
                           DESIGNS_MAX - 1);
            return STATUS_WRONG;
        }
        status = design_of_value(c, case_index, value);
    }
    return status;
}

static int choose_designs(struct checking *c)
{
    const struct options *o = c->k.o;
    const struct scenario *s = c->k.l->scenario;
    int32_t chosen = o->n_cases > 0 ? scenario_case_find(s, o->case_name[0]) : -1;
    if (o->n_cases > 0 && chosen < 0)
        return front_unknown_case(s, c->k.l->file.path, o->case_name[0]);
    int status = o->vary != NULL ? designs_of_values(c, chosen < 0 ? 0 : (uint32_t)chosen)
                                 : designs_of_cases(c, chosen);
    for (uint32_t i = 0; status == STATUS_GOOD && i < c->k.n; i++)
        if (design_has_subject(&c->k.design[i]))
            return STATUS_GOOD;
    if (status == STATUS_GOOD)
        front_complain("%s: there is nothing to check: it has no lock, job, write, side effect or rule. `fencepost "
                       "new` writes a file to start from",
                       c->k.l->file.path);
    return status == STATUS_GOOD ? STATUS_WRONG : status;
}

/* --- the answer --------------------------------------------------------------------------------------------- */

/* A failure that nobody predicted comes first. */
static uint32_t worst_design(const struct checked *k)
{
    uint32_t worst = 0, most = 0;
    for (uint32_t i = 0; i < k->n; i++) {
        uint32_t weight = (design_status(k, i) == STATUS_FAILED ? CELL_HARM + 1 : 0) + design_worst(&k->design[i]);
        worst = weight > most ? i : worst;
        most = weight > most ? weight : most;
    }
    return worst;
}

static int answer(struct checking *c)
{
    struct checked *k = &c->k;
    check_table(k->design, k->n);
    k->shown = worst_design(k);
    k->sought_fix = k->o->vary == NULL;
    if (k->sought_fix)
        check_fix(&k->design[k->shown], &k->fix);
    struct text t = front_report(2);
    looking_progress_end();
    erase_rows(c, &t);
    int status = front_put_complaint(&t);
    text_free(&t);
    if (k->o->fix != NULL && k->fix.text != NULL)
        status = front_worse(status, front_write_new(k->o->fix, k->fix.text, k->fix.length));
    else if (k->o->fix != NULL)
        front_complain("there is no fix to write, so %s was not made", k->o->fix);
    k->wrote_fix = status == STATUS_GOOD ? k->o->fix : NULL;
    t = k->o->format == FORMAT_TEXT ? front_report(1) : (struct text){0};
    (k->o->format == FORMAT_JSON ? checked_json : k->o->format == FORMAT_JUNIT ? checked_junit : checked_text)(&t, k);
    status = front_worse(status, front_put(&t));
    text_free(&t);
    return status != STATUS_GOOD ? status : checked_status(k);
}

static int check_command_line(const struct options *o)
{
    struct stat st;
    if (o->n_operands != 1)
        front_complain("check takes one file, but also got '%s'", o->operand[1]);
    else if (o->fix != NULL && o->vary != NULL)
        front_complain("--vary looks for no fix; leave out --fix or --vary");
    else if (o->fix != NULL && lstat(o->fix, &st) == 0)
        front_complain("%s exists already; choose another name, or remove it first", o->fix);
    else
        return STATUS_GOOD;
    return STATUS_WRONG;
}

int command_check(const struct options *o)
{
    struct loaded l;
    int status = check_command_line(o);
    if (status == STATUS_GOOD)
        status = front_load(&l, o->operand[0], o);
    if (status != STATUS_GOOD)
        return status;
    struct checking *c = calloc(1, sizeof *c);
    if (c == NULL) {
        front_unload(&l);
        return front_no_memory();
    }
    c->k.o = o;
    c->k.l = &l;
    c->begun = looking_now();
    c->how[0] = (struct check_options){l.file.path, o->setting, o->n_settings, o->look.jobs, o->work * CELL_WORK,
                                       goes_on,     c};
    interrupt_listen();
    status = choose_designs(c);
    if (status == STATUS_GOOD)
        status = answer(c);
    found_fix_free(&c->k.fix);
    for (uint32_t i = 0; i < DESIGNS_MAX; i++) {
        design_close(&c->k.design[i]);
        text_free(&c->k.name[i]);
        scenario_free(c->varied[i]);
    }
    free(c->values);
    free(c);
    front_unload(&l);
    looking_die();
    return status;
}
