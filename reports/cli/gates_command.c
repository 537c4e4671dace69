/* SPDX-License-Identifier: MIT
 *
 * gates_command.c - `fencepost gates`: remove each gate in turn: what breaks, and how soon.
 */
#include "fuzz/safeguards/gates.h"
#include "reports/counts/search_report.h"
#include "reports/search/looking.h"
#include "reports/text/json.h"
#include "sim/base/arena.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define TARGETS_MAX 1024

/* Own gates of several files count as one if they have the same name. */
struct total {
    char name[GATE_NAME_MAX + 1];
    uint32_t asked, needed, enough, covered, unproved;
};

/* Over all cases of the command line, or of one of its folders. */
struct totals {
    uint32_t cases;
    uint32_t fell;      /* of which something breaks whatever the gates */
    struct total *gate; /* owned; the built-in gates first, in their order */
    uint32_t n_gates, room;
    uint32_t fallen[RULES + 1]; /* in so many cases each; the last: what `always` says */
};

struct tabled {
    const struct options *o;
    const char *path;
    const struct scenario *scenario;
    const char *case_name;
    ns begun;
    uint32_t n_early; /* rows shown before the table */
    struct gates g;
    struct totals *totals;
};

static bool breaks(const struct looked_at *l) { return l->what == LOOKED_FOUND || l->what == LOOKED_CALM; }

/* The table has to wait for the last search, which can still change every row. A terminal shows what is known. */
static void show_early_rows(struct tabled *k)
{
    for (; k->n_early < k->g.n_known; k->n_early++) {
        const struct gate_row *r = &k->g.row[k->n_early];
        looking_progress_end();
        looking_progress("so far, without %s: %s %s", gate_name(&k->g.own, r->gate),
                         breaks(&r->alone)                    ? r->alone.invariant
                         : r->alone.what == LOOKED_IMPOSSIBLE ? "the case"
                                                              : "nothing new",
                         r->alone.what == LOOKED_IMPOSSIBLE ? "cannot run" : "breaks");
        looking_progress_keep();
    }
}

static bool tick(void *context, const char *what)
{
    struct tabled *k = context;
    if (machine_now() - k->begun > NS_PER_S)
        show_early_rows(k);
    looking_progress("search %" PRIu32 ", %s: case %s of %s", k->g.searches + 1, what, k->case_name, k->path);
    return !looking_stopped();
}

/* --- words ------------------------------------------------------------------------------------------------ */

static const char *need_word(const struct gate_row *r)
{
    switch (r->alone.what) {
    case LOOKED_FOUND:
    case LOOKED_CALM: return "needed";
    case LOOKED_NOTHING: return r->covered != 0 ? "covered" : "not needed";
    case LOOKED_SAMPLES: return r->covered != 0 ? "covered" : "not seen";
    case LOOKED_IMPOSSIBLE: return "part of it";
    case LOOKED_NOT: break;
    }
    return "not asked";
}

static const char *only_word(const struct looked_at *l)
{
    switch (l->what) {
    case LOOKED_NOTHING: return "yes";
    case LOOKED_SAMPLES: return "not seen";
    case LOOKED_FOUND:
    case LOOKED_CALM: return "no";
    case LOOKED_IMPOSSIBLE:
    case LOOKED_NOT: break;
    }
    return "-";
}

/* --- the table --------------------------------------------------------------------------------------------- */

/* A long name gets a line of its own, so that the columns stay in place. */
static struct text name_cell(const char *name)
{
    return strlen(name) < 18 ? PHRASE("{:<18}", name) : PHRASE("{}\n{:<20}", name, " ");
}

static struct text covers(const struct tabled *k, uint32_t bits)
{
    struct text t = {0};
    for (uint32_t g = 0; g < GATES_MAX; g++)
        if (bits >> g & 1)
            SAY(&t, "[?, ]{}", t.n > 0, gate_name(&k->g.own, g));
    return t;
}

/* ">2000": at least half of the seeds did not find it. */
static struct text schedules(const struct looked_at *l, uint32_t seeds)
{
    if (l->what != LOOKED_FOUND)
        return PHRASE("[?0|-]", l->what == LOOKED_CALM);
    return PHRASE("[?>]{}", 2 * l->missed >= seeds, l->median);
}

static void add_row(struct text *t, const struct tabled *k, const struct gate_row *r)
{
    const struct looked_at *l = &r->alone;
    /* The searches ignore a rule that breaks anyway, so they cannot say that nothing breaks. */
    bool unsafe = k->g.n_fallen > 0, unclear = unsafe && l->what == LOOKED_NOTHING && r->covered == 0;
    SAY(t, "  {}", name_cell(gate_name(&k->g.own, r->gate)));
    text_style(t, breaks(l) ? STYLE_BAD : STYLE_PLAIN);
    text_pad(t, unclear ? "unclear" : need_word(r), 11);
    text_style(t, STYLE_PLAIN);
    text_pad(t, breaks(l) ? l->invariant : r->covered != 0 ? r->pair_breaks : unclear ? "no other rule" : "-", 20);
    SAY(t, "{:>9}{:>8}", schedules(l, k->o->look.seeds), PHRASE("[?{}|-]", breaks(l), l->faults));
    text_add(t, l->what == LOOKED_FOUND && !l->minimal ? "?  " : "   ");
    SAY(t, "{:<9}[{}|-]\n", unsafe && r->only.what == LOOKED_NOTHING ? "partly" : only_word(&r->only),
        covers(k, r->covered));
}

static void add_table(struct text *t, const struct tabled *k)
{
    const struct gates *g = &k->g;
    SAY(t, "{:shown}  case {:shown}\n", k->path, k->case_name);
    for (uint32_t i = 0; i < g->n_fallen; i++)
        SAY(t, "  This case is not safe: {} breaks even with all its safeguards on.\n",
            standing_name(k->scenario, g->fallen[i]));
    text_add(t, g->n_fallen > 0 ? "  `fencepost fuzz` shows how. The table is about the other rules.\n" : "");
    text_add(t, "  safeguard         result     without it, breaks  schedules  faults   enough   covered by\n");
    for (uint32_t i = 0; i < g->n; i++)
        add_row(t, k, &g->row[i]);
    text_add(t, g->stopped ? "  The search was interrupted, so the table is not complete.\n" : "");
    SAY(t, "  Each search tries {} schedules, then all with at most {#fault|faults}, out of {}", k->o->look.schedules,
        g->faults, bounds_text(g->bounds));
    if (g->none.what == LOOKED_IMPOSSIBLE)
        text_add(t, ".\n  With every safeguard off, the case cannot run");
    else if (g->none.what == LOOKED_SAMPLES)
        text_add(t, ".\n  With every safeguard off, no sample failed");
    else if (g->none.what != LOOKED_NOT)
        SAY(t, ".\n  With every safeguard off, [{}|[?no other rule|nothing]] breaks",
            breaks(&g->none) ? g->none.invariant : NULL, g->n_fallen > 0);
    text_add(t, ".\n");
}

/* --- JSON ---------------------------------------------------------------------------------------------------- */

static const char *const looked_word[] = {"not asked", "found", "calm", "nothing", "unexhausted", "impossible"};

static void json_looked(struct text *t, const char *key, const struct looked_at *l)
{
    json_open(t, key, '{');
    JSON_FIELDS(t, "result", looked_word[l->what], "invariant", breaks(l) ? l->invariant : NULL);
    if (l->what == LOOKED_FOUND && l->median > 0) {
        JSON_FIELDS(t, "schedules_median", l->median, "seeds_missed", l->missed, "faults", l->faults);
        text_key_bool(t, "minimal", l->minimal);
        JSON_FIELDS(t, "scenario", l->text);
    }
    text_char(t, '}');
}

static void json_row(struct text *t, const struct gates *g, const struct gate_row *r)
{
    JSON_BEGIN(t, "gate", gate_name(&g->own, r->gate), "verdict", need_word(r));
    json_looked(t, "without", &r->alone);
    json_looked(t, "only", &r->only);
    json_open(t, "covered_by", '[');
    for (uint32_t c = 0; c < GATES_MAX; c++)
        if (r->covered >> c & 1)
            JSON_ITEMS(t, gate_name(&g->own, c));
    text_add(t, "]}");
}

static void json_table(struct text *t, const struct tabled *k)
{
    const struct gates *g = &k->g;
    JSON_BEGIN(t, "file", k->path, "case", k->case_name, "end", g->stopped ? "interrupted" : "complete");
    JSON_FIELDS(t, "schedules", k->o->look.schedules, "faults", g->faults, "menu", g->bounds.faults);
    JSON_FIELDS(t, "horizon_ns", g->bounds.horizon);
    json_open(t, "whatever_the_gates", '[');
    for (uint32_t i = 0; i < g->n_fallen; i++)
        JSON_ITEMS(t, standing_name(k->scenario, g->fallen[i]));
    text_char(t, ']');
    json_looked(t, "with_none", &g->none);
    json_open(t, "gates", '[');
    for (uint32_t gate = 0, i = 0; gate < GATES_MAX; gate++) {
        /* A gate that guards nothing needs no search: nothing breaks without it, and alone it is as good as none. */
        const struct gate_row idle = {.gate = gate, .alone.what = LOOKED_NOTHING, .only = g->none};
        if (i < g->n && g->row[i].gate == gate)
            json_row(t, g, &g->row[i++]);
        else if (g->idle >> gate & 1)
            json_row(t, g, &idle);
    }
    text_add(t, "]}\n");
}

/* --- all cases -------------------------------------------------------------------------------------------------- */

/* Adds to the row of this name, or begins one. False: no memory. */
static bool add_total(struct totals *all, const char *name, struct total more)
{
    uint32_t i = 0;
    while (i < all->n_gates && strcmp(all->gate[i].name, name) != 0)
        i++;
    if (!LIST_ROOM(all->gate, i, all->room))
        return false;
    struct total *t = &all->gate[i];
    if (i == all->n_gates) {
        *t = (struct total){0};
        memcpy(t->name, name, strlen(name) + 1);
        all->n_gates++;
    }
    t->asked += more.asked;
    t->needed += more.needed;
    t->enough += more.enough;
    t->covered += more.covered;
    t->unproved += more.unproved;
    return true;
}

static bool count(struct totals *all, const struct gates *g)
{
    all->cases++;
    all->fell += g->n_fallen > 0;
    for (uint32_t i = 0; i < g->n_fallen; i++)
        all->fallen[g->fallen[i] > INVARIANTS && g->fallen[i] < RULES ? INVARIANTS : g->fallen[i]]++;
    bool good = true;
    for (uint32_t i = 0; i < GATES && good; i++)
        good = add_total(all, gate_name(&g->own, i), (struct total){0});
    for (const struct gate_row *r = g->row; r < g->row + g->n && good; r++)
        good = add_total(all, gate_name(&g->own, r->gate),
                         (struct total){.asked = r->alone.what != LOOKED_NOT,
                                        .needed = breaks(&r->alone),
                                        .covered = !breaks(&r->alone) && r->covered != 0,
                                        .enough = r->only.what == LOOKED_NOTHING && g->n_fallen == 0,
                                        .unproved = r->alone.what == LOOKED_SAMPLES});
    return good;
}

static int add_totals(struct totals *all, const struct totals *more)
{
    all->cases += more->cases;
    all->fell += more->fell;
    for (uint32_t g = 0; g < more->n_gates; g++)
        if (!add_total(all, more->gate[g].name, more->gate[g]))
            return front_no_memory();
    for (uint32_t i = 0; i <= RULES; i++)
        all->fallen[i] += more->fallen[i];
    return STATUS_GOOD;
}

static void add_fallen(struct text *t, const struct totals *all)
{
    struct text list = {0};
    for (uint32_t i = 0; i <= RULES; i++)
        if (all->fallen[i] > 0)
            SAY(&list, "[?, ]{} {}", list.n > 0,
                i < INVARIANTS ? invariant_table[i].name
                : i < RULES    ? "rules of the files"
                               : "always",
                all->fallen[i]);
    SAY(t, "[  Rules break even with all safeguards of a case on, in {#case|cases}: {}\n]", all->fell, list);
}

/* Frees the heading. */
static int put_totals(const struct totals *all, struct text heading)
{
    struct text t = front_report(1);
    SAY(&t, "{} {#case|cases}", heading, all->cases);
    text_add(&t, "\n  safeguard          in cases   needed  covered   enough  sampled only\n");
    for (uint32_t g = 0; g < all->n_gates; g++) {
        const struct total *row = &all->gate[g];
        if (row->asked > 0)
            SAY(&t, "  {}{:>9}{:>9}{:>9}{:>9}{:>9}\n", name_cell(row->name), row->asked, row->needed, row->covered,
                row->enough, row->unproved);
    }
    add_fallen(&t, all);
    int status = front_put(&t);
    text_free(&t);
    return status;
}

/* --- folders ------------------------------------------------------------------------------------------------- */

static size_t folder_length(const char *path)
{
    const char *slash = strrchr(path, '/');
    return slash == NULL ? 0 : (size_t)(slash - path);
}

static bool same_folder(const char *a, const char *b)
{
    size_t n = folder_length(a);
    return n == folder_length(b) && memcmp(a, b, n) == 0;
}

static int put_folder(const struct totals *of, const char *path)
{
    struct text folder = {0};
    text_bytes(&folder, path, folder_length(path));
    return put_totals(of, PHRASE("[{:shown}|.]:", folder));
}

/* --- one case ---------------------------------------------------------------------------------------------------- */

static int put_table(const struct tabled *k)
{
    struct text t = front_report(1);
    if (k->o->format == FORMAT_JSON)
        json_table(&t, k);
    else
        add_table(&t, k);
    int status = front_put(&t);
    text_free(&t);
    return status;
}

/* A rule of the file counts anyway, but a mistyped name is an error. */
static int check_find(const struct loaded *l, uint32_t i, const struct options *o)
{
    int status = STATUS_GOOD;
    struct goal goal = {0};
    const struct compiled *c = o->look.find_own[0] == NULL ? NULL : front_compile(l, i, 0, 0, &status);
    if (c != NULL)
        status = target_goal(&c->model, o, &goal);
    compiled_free(c);
    if (status == STATUS_GOOD && (goal.harm || goal.two_leaders)) {
        front_complain(
            "gates counts every broken rule. Use `--find %s` with `fuzz` or `exhaust`, and add --without NAME",
            goal.harm ? FIND_HARM : FIND_TWO_LEADERS);
        return STATUS_WRONG;
    }
    return status;
}

/* A case that stops at an error would give a table that says nothing. */
static int check_own_run(const struct loaded *l, uint32_t i)
{
    int status = STATUS_GOOD;
    struct run *r = front_replay(l, (struct replay){.of = CASE_AT(l->scenario, i), .reads.what = FOR_FINDINGS},
                                 &status);
    status = front_worse(status, front_complain_error(l, r));
    run_free(r);
    return status;
}

static int table_case(struct tabled *k, struct gates_queue *q, uint32_t i)
{
    k->case_name = scenario_case_name(k->scenario, i);
    k->begun = machine_now();
    k->n_early = 0;
    bool good = gates_queue_look(q, i, &k->g);
    looking_progress_end();
    int status = good && count(k->totals, &k->g) ? put_table(k) : front_no_memory();
    gates_free(&k->g);
    return status;
}

static int table_cases(const struct loaded *l, const bool *which, const struct options *o, struct totals *totals)
{
    struct tabled *k = calloc(1, sizeof *k);
    if (k == NULL)
        return front_no_memory();
    *k = (struct tabled){.o = o, .scenario = l->scenario, .path = l->file.path, .totals = totals};
    const struct gates_options go = {.schedules = o->look.schedules,
                                     .faults = o->look.faults,
                                     .steps = o->look.steps,
                                     .memory = o->look.memory,
                                     .seed = o->look.seed,
                                     .seeds = o->look.seeds,
                                     .workers = o->look.jobs,
                                     .signs = target_signs(o),
                                     .pairs = true,
                                     .table_only = o->format != FORMAT_JSON,
                                     .tick = tick,
                                     .context = k};
    struct gates_queue *q = gates_queue_new(l->scenario, which, TARGETS_MAX, &go);
    int worst = q == NULL ? front_no_memory() : STATUS_GOOD;
    for (uint32_t i = 0; q != NULL && i < TARGETS_MAX && !looking_stopped(); i++) {
        if (!which[i])
            continue;
        const int status = front_worse(check_find(l, i, o), check_own_run(l, i));
        worst = front_worse(worst, status == STATUS_GOOD ? table_case(k, q, i) : status);
        if (status != STATUS_GOOD || ferror(stdout)) /* it would be the same for every case */
            break;
    }
    gates_queue_free(q);
    free(k);
    return worst;
}

static int table_file(const char *path, bool alone, const struct options *o, struct totals *totals)
{
    struct loaded l;
    bool which[TARGETS_MAX];
    int status = front_load(&l, path, o);
    if (status != STATUS_GOOD)
        return status;
    if (alone || target_any_holds(&l, o))
        status = target_cases(&l, o, which, TARGETS_MAX);
    else
        memset(which, 0, sizeof which);
    if (status == STATUS_GOOD)
        status = table_cases(&l, which, o, totals);
    front_unload(&l);
    return status;
}

static int put_legend(bool unsafe)
{
    struct text t = front_report(1);
    text_add(&t,
             "\nHow to read this (every result is true only within the limits of the search):\n"
             "  needed      A rule breaks when this safeguard alone is off.\n"
             "  covered     A rule breaks only when a safeguard under `covered by` is off too.\n"
             "  not needed  Nothing breaks without it.\n"
             "  not seen    No sample failed, but the exhaustive search did not finish. Raise --steps or --memory.\n"
             "              Nodes in C are only sampled: raise -n.\n"
             "  part of it  The case cannot run without it.\n"
             "  schedules   The median search found the failure after this many schedules (>: it did not).\n"
             "  faults      The failure needs this many faults (?: fewer may be enough).\n"
             "  enough      This says yes if nothing breaks when only this safeguard is on.\n");
    if (unsafe)
        text_add(&t, "  unclear     A rule breaks with and without it. Fix that first, then ask again.\n"
                     "  partly      When only this safeguard is on, no rule breaks but those that break anyway.\n");
    int status = front_put(&t);
    text_free(&t);
    return status;
}

/* Files come in the order of their names, so a folder's stand together. Its totals follow them, unless it is all there
 * is. */
static int table_files(const struct files *files, const struct options *o)
{
    struct totals totals[2] = {0}, *all = &totals[0], *folder = &totals[1];
    int status = STATUS_GOOD;
    size_t first = 0;
    bool text = o->format != FORMAT_JSON;
    for (size_t i = 0; i < files->n && status < STATUS_WRONG && !looking_stopped(); i++) {
        status = front_worse(status, table_file(files->path[i], files->n == 1, o, folder));
        bool last = i + 1 == files->n || !same_folder(files->path[i], files->path[i + 1]);
        if (!last)
            continue;
        bool only = first == 0 && i + 1 == files->n;
        if (status < STATUS_WRONG && folder->cases > 1 && text && !only)
            status = front_worse(status, put_folder(folder, files->path[i]));
        status = front_worse(status, add_totals(all, folder));
        free(folder->gate);
        memset(folder, 0, sizeof *folder);
        first = i + 1;
    }
    if (status < STATUS_WRONG && all->cases > 1 && text)
        status = front_worse(status, put_totals(all, PHRASE("all")));
    if (status < STATUS_WRONG && all->cases > 0 && text)
        status = front_worse(status, put_legend(all->fell > 0));
    free(all->gate);
    free(folder->gate);
    return status;
}

int command_gates(const struct options *o)
{
    struct files files = {0};
    int status = STATUS_GOOD;
    for (uint32_t i = 0; i < o->n_operands && status == STATUS_GOOD; i++) {
        enum file_problem problem = files_add(&files, o->operand[i]);
        if (problem != FILE_OK)
            status = front_complain_file(o->operand[i], problem, files.error);
    }
    interrupt_listen();
    if (status < STATUS_WRONG)
        status = front_worse(status, table_files(&files, o));
    files_free(&files);
    looking_die();
    return status;
}
