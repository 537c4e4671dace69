/* SPDX-License-Identifier: MIT
 *
 * manual.c - `fencepost manual`: fencepost(1), from the front door's tables and those of the gates and invariants.
 *
 * What it says beside them is how a command line is read, what the program asks of its surroundings, and a first walk
 * through it. The same program writes the same bytes; no day of a build stands in them.
 */
#include "reports/cli/usage.h"
#include "reports/options/front.h"
#include "reports/text/roff.h"
#include "reports/text/template.h"

#include <string.h>

#define LIBRARY "/usr/local/share/fencepost/scenarios"

/* --- one command ------------------------------------------------------------------------------------------------ */

/* "-o DIR FILE [INPUT]" as macros of a line that stands already. */
static void put_operands(struct text *t, const char *operands)
{
    for (operands += strspn(operands, " "); operands[0] != '\0'; operands += strspn(operands, " ")) {
        struct text word = {0};
        size_t n = strcspn(operands, " ");
        bool optional = operands[0] == '[' && operands[n - 1] == ']', option = operands[0] == '-';
        text_bytes(&word, operands + (optional || option), n - (optional || option) - optional);
        text_add(t, optional ? " Op Ar " : option ? " Fl " : " Ar ");
        roff_text(t, text_c(&word));
        text_done(t, &word);
        operands += n;
    }
}

static struct text escaped(const char *string)
{
    struct text t = {0};
    roff_text(&t, string == NULL ? "" : string);
    return t;
}

/* Either the options that every command has, or the others. */
static void put_options(struct text *t, const struct usage *u, bool common)
{
    struct text list = {0};
    for (const struct usage_option *o = u->option; o < u->option + u->n_options; o++) {
        if (o->common != common)
            continue;
        /* Fl is the first dash. */
        SAY(&list, ".It[ Fl {} ,] Fl {}[ Ar {}]\n", o->letter, escaped(o->name + 1), escaped(o->value.word));
        roff_sentence(&list, o->sentence);
    }
    SAY(t, "[.Bl -tag -width Ds\n{}.El\n]", list);
}

static void put_formats(struct text *t, const struct usage *u)
{
    struct text list = {0};
    for (uint32_t i = 0; i < u->n_formats; i++) {
        roff_macro(&list, "It Cm", u->format[i]->name);
        roff_sentence(&list, u->format[i]->sentence);
    }
    SAY(t, "[.Pp\nOutput formats:\n.Bl -tag -width perfetto -offset indent -compact\n{}.El\n]", list);
}

static void put_command(struct text *t, const struct tables *tables, const struct command *c)
{
    const struct usage u = usage_of(tables, c);
    SAY(t, ".Ss {}[ {}]", c->name, escaped(c->operands));
    text_add(t, "\\&\n"); /* its dots end no sentence */
    roff_sentence(t, c->sentence);
    roff_prose(t, c->detail);
    put_options(t, &u, false);
    put_formats(t, &u);
    text_add(t, ".Pp\nFor example:\n");
    roff_literal_begin(t);
    roff_literal(t, c->example);
    if (c->more != NULL)
        roff_literal(t, c->more);
    roff_literal_end(t);
}

/* --- sections --------------------------------------------------------------------------------------------------- */

static void put_synopsis(struct text *t, const struct tables *tables)
{
    text_add(t, ".Sh SYNOPSIS\n");
    for (uint32_t i = 0; i < tables->n_commands; i++) {
        text_add(t, ".Nm\n");
        roff_macro(t, "Cm", tables->command[i].name);
        text_add(t, ".Op Ar option ...\n");
        if (tables->command[i].operands[0] == '\0')
            continue;
        struct text line = {0};
        put_operands(&line, tables->command[i].operands);
        text_char(t, '.');
        text_add(t, text_c(&line) + (line.n > 0)); /* its first macro begins the line */
        text_char(t, '\n');
        text_done(t, &line);
    }
    text_add(t, ".Nm\n.Cm help\n.Ar command | Cm all\n.Nm\n.Fl \\-help | \\-version\n");
}

static void put_description(struct text *t, const struct tables *tables, const char *library)
{
    text_add(t, ".Sh DESCRIPTION\n");
    roff_prose(t, tables->about);
    roff_prose(t, "A scenario gives the same run on every machine. Each case of a scenario is one run with a predicted "
                  "result: it holds, or it violates a rule. A safeguard is a protection, such as a check of fencing "
                  "tokens. A case names those that your code has after `with`. To begin, run `fencepost new`.");
    text_add(t, ".Pp\n");
    roff_prose(t, "The manual begins at");
    SAY(t, ".Pa {}/manual/README.md ,\n", escaped(library));
    roff_prose(t, "and `fencepost list all` describes every word.");
    text_add(t, ".Pp\n");
    roff_prose(t, "The command comes first. Options and operands follow in any order. Give an option's value as the "
                  "next word, or attach it: `--case=fenced`, `-n500`. After `--` every word is an operand. A folder "
                  "means all `.fence` files below it, and `-` means standard input. Results go to standard output, and "
                  "errors go to standard error. Output files are never left half written.");
}

static void put_gates(struct text *t)
{
    text_add(t, ".Sh SAFEGUARDS AND RULES\n"
                ".Ss Safeguards\n");
    roff_prose(t, "store-token, lease-check, stop-on-loss, effect-key and fence-first are off until a case says "
                  "`with`. The others are on, unless the lock or queue lacks them. A case, `--with` and `--without` "
                  "can change each.");
    text_add(t, ".Bl -tag -width Ds\n");
    for (int i = 0; i < GATES; i++) {
        if (!gate_table[i].built)
            continue;
        roff_macro(t, "It Cm", gate_table[i].name);
        roff_sentence(t, gate_table[i].with);
        struct text without = PHRASE("without it: {}", gate_table[i].without);
        roff_sentence(t, text_c(&without));
        text_done(t, &without);
    }
    text_add(t, ".El\n");
}

static void put_invariants(struct text *t)
{
    text_add(t, ".Ss Rules\n");
    roff_prose(t,
               "Every run is checked against these rules. Those of the kinds failure and protocol decide the verdict. "
               "A warning shows a risk, and counts only if the case or `--find` names it.");
    text_add(t, ".Bl -tag -width Ds\n");
    for (int i = 0; i < INVARIANTS; i++) {
        text_add(t, ".It Cm ");
        roff_text(t, invariant_table[i].name);
        SAY(t, " Pq {}\n", rule_kind_title((uint32_t)i));
        roff_sentence(t, invariant_table[i].holds_when);
    }
    text_add(t, ".El\n");
}

static void put_surroundings(struct text *t, const char *library)
{
    text_add(t,
             ".Sh ENVIRONMENT\nNo run depends on any of these, nor on the locale or the time zone.\n"
             ".Bl -tag -width NO_COLOR\n.It Ev NO_COLOR\nIf set and not empty, a terminal gets no colours.\n"
             ".It Ev TERM\nIf unset or\n.Ql dumb ,\na terminal gets no colours.\n.El\n.Sh FILES\n.Bl -tag -width Ds\n");
    roff_macro(t, "It Pa", library);
    roff_prose(t,
               "The library of scenarios: basic failures, real incidents, safe designs and lessons. The manual is in "
               "its folder `manual`.");
    text_add(t, ".El\n");
}

static const char *const status_sentence[] = {
    [STATUS_GOOD] = ("Success: every case was as expected, two runs were the same, a search found nothing, or a "
                     "scenario was shrunk."),
    [STATUS_FAILED] =
        "A case was not as expected, a search found a failure, two runs differed, or a run hit its event limit.",
    [STATUS_WRONG] = "The command line or a scenario is wrong.",
    [STATUS_BROKEN] = "Output could not be written, or memory ran out.",
    [STATUS_UNDONE] = "The answer is undecided: a search is incomplete, or something was not judged.",
};

static void put_status(struct text *t)
{
    text_add(t, ".Sh EXIT STATUS\n");
    roff_prose(t, "If several apply, the largest is returned.");
    text_add(t, ".Bl -tag -width Ds\n");
    for (uint64_t i = 0; i < sizeof status_sentence / sizeof *status_sentence; i++) {
        SAY(t, ".It {}\n", i);
        roff_prose(t, status_sentence[i]);
    }
    text_add(t, ".El\n.Pp\n");
    roff_prose(t, "On SIGINT, SIGTERM or SIGHUP, a search prints its results so far and then ends by that signal.");
}

static const struct {
    const char *why;
    const char *line;
} walk[] = {
    {"Print the events of one case:", "fencepost trace --case checked $one"},
    {"Remove the file's fault, search for the failure, and save the smallest scenario that has it:",
     "fencepost fuzz --case checked --rediscover kinds -o found.fence $one"},
    {"Check that no two faults break the case with fencing tokens:", "fencepost exhaust --case fenced --faults 2 $one"},
    {"See what breaks without each safeguard:", "fencepost gates $one"},
    {"Write web pages with a timeline of each case:", "fencepost report -o pages $one found.fence"},
};

static void put_walk(struct text *t, const char *library)
{
    struct text all = PHRASE("fencepost run {:shell}", library);
    struct text one = PHRASE("one={:shell}/seeds/f1-paused-leader.fence", library);
    text_add(t, ".Sh EXAMPLES\nReplay the library, and choose one of its files:\n");
    roff_literal_begin(t);
    roff_literal(t, text_c(&all));
    roff_literal(t, text_c(&one));
    roff_literal_end(t);
    for (size_t i = 0; i < sizeof walk / sizeof *walk; i++) {
        text_add(t, ".Pp\n");
        roff_prose(t, walk[i].why);
        roff_literal_begin(t);
        roff_literal(t, walk[i].line);
        roff_literal_end(t);
    }
    text_done(t, &all);
    text_done(t, &one);
}

static void put_manual(struct text *t, const struct tables *tables, const char *library)
{
    text_add(t, ".\\\" Written by `fencepost manual` from the tables that it reads command lines by.\n");
    roff_macro(t, "Dd", tables->day);
    text_add(t, ".Dt FENCEPOST 1\n.Os\n.Sh NAME\n.Nm fencepost\n"
                ".Nd simulate how distributed locks, leases and job queues fail\n");
    put_synopsis(t, tables);
    put_description(t, tables, library);
    text_add(t, ".Sh COMMANDS\nEvery command has this option:\n");
    const struct usage first = usage_of(tables, tables->command);
    put_options(t, &first, true);
    for (uint32_t i = 0; i < tables->n_commands; i++)
        put_command(t, tables, &tables->command[i]);
    put_gates(t);
    put_invariants(t);
    put_surroundings(t, library);
    put_status(t);
    put_walk(t, library);
    SAY(t, ".Sh SEE ALSO\n.Xr prove 1\n.Sh VERSION\nThis page describes fencepost {}.\n.Sh CAVEATS\n", tables->version);
    roff_prose(t, "An exhaustive search tries every length of its last fault at each event, and every start for a few "
                  "lengths. It can miss a failure that needs both an exact start and an exact length, or exact lengths "
                  "of two faults. It prints the bounds within which it is complete.");
}

int command_manual(const struct options *o)
{
    if (o->n_operands > 1) {
        front_complain("manual takes one folder, not '%s' too", o->operand[1]);
        return STATUS_WRONG;
    }
    struct text t = front_report(1);
    const char *library = files_installed()[0] != '\0' ? files_installed() : LIBRARY;
    put_manual(&t, o->tables, o->n_operands > 0 ? o->operand[0] : library);
    int status = front_put(&t);
    text_free(&t);
    return status;
}
