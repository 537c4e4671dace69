/* SPDX-License-Identifier: MIT
 *
 * design_lcov.c - tracefiles for lcov: of what ran in a design, what its tests reach, and where a fault does harm.
 *
 * The scenario is the source file. The three kinds of tracefile use lcov's tests and branches differently:
 *
 *                                a test (TN) is    a branch is
 *     design_tracefile()         a kind of fault   a side of an `if`
 *     design_tests_tracefile()   all the tests     an outcome
 *     design_harm_tracefile()    a design          a kind of fault; taken if the design survives it at that line
 *
 * In lcov's format, SF names the source, "DA:line,count" is a line, and "BRDA:line,block,branch,count" is a branch,
 * with "-" if it was not evaluated. LF, LH, BRF and BRH count the lines and branches found and hit.
 *
 * design_report.h defines the terms. The template syntax of SAY() and PHRASE() is in reports/text/template.h.
 */
#include <stdlib.h>
#include <string.h>

#include "reports/coverage/design_report.h"
#include "reports/text/template.h"

void covered_test(struct text *t, const char *path)
{
    for (const char *s = path; *s != '\0'; s++) {
        bool good = (*s >= 'a' && *s <= 'z') || (*s >= 'A' && *s <= 'Z') || (*s >= '0' && *s <= '9');
        text_bytes(t, good ? s : "_", 1);
    }
}

bool tracefile_can_name(const char *path) { return strcmp(path, "-") != 0 && strchr(path, '\n') == NULL; }

/* genhtml 1.16 makes the names of its pages from the path, so a ".." in it would put them outside its folder. */
static void add_source(struct text *t, const char *path)
{
    char place[PLACE_BYTES];
    const char *on_disk = file_on_disk(path, place);
    char *resolved = NULL;
#ifndef __wasi__
    if (strstr(on_disk, "../") != NULL)
        resolved = realpath(on_disk, NULL);
#endif
    SAY(t, "\nSF:{}\n", resolved != NULL && tracefile_can_name(resolved) ? (const char *)resolved : on_disk);
    free(resolved);
}

/* --- what ran ---------------------------------------------------------------------------------------------------- */

/* Counts the runs of a row that reached the probe. If row is ROWS, it counts those of all rows. */
static uint32_t runs_reaching(const struct line_coverage *c, enum row row, enum probe probe, uint32_t line)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < c->n_runs; i++)
        n += (c->run[i].row == row || row == ROWS) && line_set_has(&c->run[i].reached.at[probe], line);
    return n;
}

static void add_counts(struct text *t, const struct line_coverage *c, enum row row)
{
    uint32_t found[PROBES] = {0}, hit[PROBES] = {0};
    for (uint32_t line = 1; line < LINES_MAX; line++)
        for (uint32_t probe = 0; probe < PROBES && line_set_has(&c->all.at[probe], line); probe++) {
            const uint32_t runs = runs_reaching(c, row, probe, line);
            if (probe == PROBE_LINE)
                SAY(t, "DA:{},{}\n", line, runs);
            else
                SAY(t, "BRDA:{},0,{},[?{}|-]\n", line, probe - PROBE_TRUE, runs_reaching(c, row, PROBE_LINE, line) > 0,
                    runs);
            found[probe]++;
            hit[probe] += runs > 0;
        }
    SAY(t, "BRF:{}\nBRH:{}\nLF:{}\nLH:{}\n", found[PROBE_TRUE] + found[PROBE_FALSE], hit[PROBE_TRUE] + hit[PROBE_FALSE],
        found[PROBE_LINE], hit[PROBE_LINE]);
}

static void add_record(struct text *t, const struct checked *k, const struct line_coverage *c, enum row row,
                       const char *test)
{
    text_add(t, "TN:");
    covered_test(t, test);
    add_source(t, k->l->file.path);
    add_counts(t, c, row);
    text_add(t, "end_of_record\n");
}

/* lcov 2.5 calls a file corrupt if a later test takes a branch that the first did not. So where there are branches, the
 * first test stands for all runs. */
void design_tracefile(struct text *t, const struct checked *k, const struct line_coverage *c)
{
    static const struct line_set no_line;
    if (!tracefile_can_name(k->l->file.path))
        return;
    if (memcmp(&c->all.at[PROBE_TRUE], &no_line, sizeof no_line) != 0)
        add_record(t, k, c, ROWS, "all-runs");
    for (uint32_t row = 0; row <= ROW_SEVERAL; row++)
        if (c->rows >> row & 1)
            add_record(t, k, c, row, row == ROW_NONE ? "no-fault" : row_words[row].id);
}

/* --- what the tests reach ---------------------------------------------------------------------------------------- */

static uint32_t tests_reaching(const struct line_coverage *c, uint32_t line)
{
    return (line_coverage_reach(c, PROBE_LINE, line) == REACH_WITHOUT_FAULTS) +
           runs_reaching(c, ROW_OWN_FAULTS, PROBE_LINE, line);
}

/* What no run reaches is left out, so that the tests can come to 100 %. Block 1 of a line has its outcomes.
 * lcov 2 refuses a line that ran while none of its branches did, so such a line gets its
 * ordinary outcome as block 2. */
void design_tests_tracefile(struct text *t, const struct checked *k, const struct covered_design *c)
{
    const struct covered_outcome *one = c->outcomes.list.row;
    uint32_t lines = 0, lines_hit = 0, branches = c->outcomes.list.n, branches_hit = c->outcomes.tested;
    if (!tracefile_can_name(k->l->file.path))
        return;
    text_add(t, "TN:your_tests");
    add_source(t, k->l->file.path);
    for (uint32_t line = 1; line < LINES_MAX; line++) {
        bool has_branch = false, has_taken_branch = false;
        if (probe_run(&c->lines, PROBE_LINE, line) != NULL) {
            SAY(t, "DA:{},{}\n", line, tests_reaching(&c->lines, line));
            lines++;
            lines_hit += tests_reaching(&c->lines, line) > 0;
        } else if (one < LIST_END(&c->outcomes.list) && one->at.line == line) { /* a `sometimes` line */
            SAY(t, "DA:{},{}\n", line, one->tests);
            lines++;
            if (one->tests > 0)
                lines_hit++;
        }
        for (uint32_t n = 0; one < LIST_END(&c->outcomes.list) && one->at.line == line; one++) {
            SAY(t, "BRDA:{},1,{},{}\n", line, n++, one->tests);
            has_branch = true;
            has_taken_branch |= one->tests > 0;
        }
        if (has_branch && !has_taken_branch && tests_reaching(&c->lines, line) > 0) {
            SAY(t, "BRDA:{},2,0,{}\n", line, tests_reaching(&c->lines, line));
            branches++;
            branches_hit++;
        }
    }
    SAY(t, "BRF:{}\nBRH:{}\nLF:{}\nLH:{}\nend_of_record\n", branches, branches_hit, lines, lines_hit);
}

/* --- where a fault does harm ------------------------------------------------------------------------------------- */

/* Whether the fault-free run was searched. If not, we cannot say that any line never ran. */
static bool has_run(const struct design *d)
{
    return d->known >> ROW_NONE & 1 && d->cell[ROW_NONE].kind != CELL_UNDECIDED;
}

static uint32_t count_rows(row_set rows)
{
    uint32_t n = 0;
    for (; rows != 0; rows &= rows - 1)
        n++;
    return n;
}

enum { ORDINARY_BRANCH = 30 };
static_assert(ROW_OWN_FAULTS - ROW_WORKER_PAUSES < ORDINARY_BRANCH, "no kind of fault has this number");

/* Each kind of fault is a branch of the line. It is taken if the design survives that fault there. If it survives
 * none, a last branch stands for the line's ordinary run, because lcov 2 refuses a line that ran and took no branch. */
static void add_branches(struct text *t, uint32_t design, const struct line_facts *facts)
{
    uint32_t found = 0, hit = 0;
    for (const struct line_facts *f = facts; f < facts + LINES_MAX; f++) {
        const uint32_t hit_before = hit;
        for (uint32_t row = 0; row < ROWS && f->ran != 0; row++) {
            bool open = f->open >> row & 1, survives = !open && !(f->harmful >> row & 1);
            if (f->tried >> row & 1)
                SAY(t, "BRDA:{},{},{},[?-|[?1|0]]\n", f - facts, design, row - ROW_WORKER_PAUSES, open, survives);
            found += (uint32_t)(f->tried >> row & 1);
            hit += f->tried >> row & 1 && survives;
        }
        if (f->ran != 0 && f->tried != 0 && hit == hit_before) {
            SAY(t, "BRDA:{},{},{},1\n", f - facts, design, (uint32_t)ORDINARY_BRANCH);
            found++;
            hit++;
        }
    }
    SAY(t, "BRF:{}\nBRH:{}\n", found, hit);
}

void design_harm_tracefile(struct text *t, const struct checked *k, uint32_t i)
{
    if (!tracefile_can_name(k->l->file.path) || !has_run(&k->design[i]))
        return;
    struct line_facts *facts = malloc(LINES_MAX * sizeof *facts);
    if (facts == NULL || !design_lines(&k->design[i], facts)) {
        t->failed = true;
        free(facts);
        return;
    }
    struct text name = PHRASE("{}", &k->name[i]);
    uint32_t found = 0, hit = 0;
    text_add(t, "TN:");
    covered_test(t, text_c(&name));
    add_source(t, k->l->file.path);
    add_branches(t, i, facts);
    for (uint32_t line = 1; line < LINES_MAX; line++) {
        SAY(t, "[?DA:{},{}\n]", facts[line].is_step, line, count_rows(facts[line].ran));
        found += facts[line].is_step;
        hit += facts[line].ran != 0;
    }
    SAY(t, "LF:{}\nLH:{}\nend_of_record\n", found, hit);
    text_done(t, &name);
    free(facts);
}

void design_lines_info(struct text *t, const struct checked *k)
{
    for (uint32_t i = 0; i < k->n; i++)
        design_harm_tracefile(t, k, i);
}
