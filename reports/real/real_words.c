/* SPDX-License-Identifier: MIT
 *
 * real_words.c - the events and the verdict of a run of real programs, in words; and why a program may have failed.
 *
 * The file has four parts:
 *
 *  1. Sentences for events and violations: `w2 printed "paid 7" at 9.000s, after w1 had done so at 2.000s`.
 *  2. The diagnosis of a program that failed: its last lines, and a "Likely cause" from causes[].
 *  3. Notes on signs that the file does not match the program, such as a rule whose text is never printed.
 *     real_add_verdict() puts parts 1 to 3 together.
 *  4. The first difference between two runs that should have been equal.
 *
 * The "key" of a judged line is the text after the part that the rule matches. real_part.h defines the other terms. The
 * template syntax of SAY() and PHRASE() is in reports/text/template.h.
 */
#include "reports/real/real_part.h"

#include <string.h>

enum { LAST_LINES = 8, LINE_BYTES = 160, LABELS_SHOWN = 12, FAILURES_TOLD = 3 };

const char *const real_event_name[REAL_WRITES + 1] = {"starts",     "sends",    "prints",  "exits", "fault-begins",
                                                      "fault-ends", "promoted", "demoted", "note",  "output",
                                                      "does",       "reads",    "writes"};

static const char *const harms[] = {
    [HARM_STALL] = "stop the work for good",          [HARM_TWO_LEADERS] = "make two leaders in one term",
    [HARM_TWO_HOLDERS] = "make two holders at once",  [HARM_STALE_WRITE] = "let a stale write commit",
    [HARM_TWICE] = "make a side effect happen twice", [HARM_LOST_JOB] = "lose a job",
    [HARM_TWO_PRIMARIES] = "make two primaries",      [HARM_LOST_UPDATE] = "lose an update",
    [HARM_WRONG_RESULT] = "give a wrong result",      [HARM_ZOMBIE_WRITE] = "let an old owner write"};

const char *real_harm_words(enum real_harm harm) { return harms[harm]; }

/* Truncates to at most `most` bytes, at a UTF-8 boundary, and marks a cut with " ...". */
struct text real_cut(const char *text, size_t most)
{
    struct text t = {0};
    size_t n = strnlen(text, most);
    while (n > 0 && (text[n] & 0xc0) == 0x80)
        n--;
    text_bytes(&t, text, n);
    text_add(&t, text[n] == '\0' ? "" : " ...");
    return t;
}

struct text real_event_words(const struct trial *t, const struct real_event *e, size_t most)
{
    static const char *const forms[] = {[REAL_STARTS] = "{node} starts: {text}",
                                        [REAL_SENDS] = "{node} -> {to}: {text}",
                                        [REAL_PRINTS] = "{node} prints: {text}",
                                        [REAL_EXITS] = "{node} ends[ with status {status}]",
                                        [REAL_FAULT_BEGINS] = "FAULT: {text}",
                                        [REAL_FAULT_ENDS] = "the fault ends: {text}",
                                        [REAL_PROMOTED] = "{node} becomes a primary[, in term {text}]",
                                        [REAL_DEMOTED] = "{node} is no longer a primary",
                                        [REAL_NOTE] = "note: {node} {text}",
                                        [REAL_OUTPUT] = "the output at the end[: {text}| is empty]",
                                        [REAL_FILE] = "{node} does: {text}",
                                        [REAL_READS] = "{node} reads {text} in a transaction",
                                        [REAL_WRITES] = "{node} writes {text}"};
    const char *form = forms[e->kind];
    if (e->kind == REAL_WRITES && e->is_of_sqlite && e->size == 0)
        form = "{node} tries to write {text}, but changes nothing";
    else if (e->kind == REAL_WRITES && e->is_of_sqlite)
        form = e->is_committed ? "{node} writes {text} in a transaction"
                               : "{node} writes {text} in a transaction that does not commit";
    struct text text = e->kind == REAL_SENDS && real_text(t->run, e)[0] == '\0' ? PHRASE("({#byte|bytes})", e->size)
                                                                                : real_cut(real_text(t->run, e), most);
    return PHRASE(form, NAMED("node", real_node_name(t->plan, e->node)), NAMED("to", real_node_name(t->plan, e->to)),
                  NAMED("text", text), NAMED("status", PHRASE("[?{}]", e->number != 0, e->number)));
}

struct text real_step_words(const struct trial *t, const struct real_event *e, size_t most)
{
    if (e->exchange == NULL || e->is_reply)
        return real_event_words(t, e, most);
    return PHRASE("{} -> {}: {}", real_node_name(t->plan, e->node), real_node_name(t->plan, e->to),
                  real_cut(e->exchange->requests, most));
}

struct text real_stopped_words(const struct trial *t, const struct real_activity *a, uint32_t last)
{
    const ns unit = a->gap < NS_PER_S ? NS_PER_MS : NS_PER_S;
    return PHRASE("without faults {} [?sent|printed] \"{}\" about every {:duration}, but here no node [?did after "
                  "{:time}|ever did]",
                  real_node_name(t->plan, lowest_bit(a->nodes)), a->kind == REAL_SENDS,
                  a->line == NONE32 ? a->label : t->plan->rules->line[a->line].text, (a->gap + unit / 2) / unit * unit,
                  last != 0, last == 0 ? 0 : in_milliseconds(t->run->events[last - 1].at));
}

static bool ended_without_release(const struct trial *t, const struct real_event *hold, const struct real_event *now)
{
    const char *key;
    for (const struct real_event *e = hold; e < now; e++)
        if (e->node == hold->node && real_meaning_of(t->plan, t->run, e, &key) == MEANS_NOT_HOLDING)
            return false;
    return real_printer_has_ended(hold, real_number(t->run, now));
}

/* The template for a violation. {node}, {to} and {text} come from the event e, {other} and {since} from the earlier
 * event, and {line} is the rule's text. The default case is HARM_STALL. */
static const char *violation_form(const struct real_promise *p, const struct violation *v, const struct real_event *e,
                                  bool lacks_release)
{
    switch (p->harm) {
    case HARM_TWICE: return "{node} printed \"{text}\" at {at}, after {other} had done so at {since}";
    case HARM_TWO_LEADERS:
        return "two leaders in term {term}: {node} printed \"{text}\" at {at}, as {other} had at {since}";
    case HARM_LOST_JOB:
        return "{node} printed \"{text}\" at {since}, but that job had no [\"{line}\"|effect] by the end at {at}";
    case HARM_TWO_HOLDERS:
        if (e->at < v->at)
            return "{node} had resumed and still held (\"{text}\") at {at}, while {other} had been holding since "
                   "{since}";
        if (lacks_release)
            return "{node} printed \"{text}\" at {at}, while {other} had been holding since {since} (the process that "
                   "said so had ended; if that frees the lock, have {other} print a `not holding` line)";
        return "{node} printed \"{text}\" at {at}, while {other} had been holding since {since}";
    case HARM_TWO_PRIMARIES:
        if (e->kind == REAL_PROMOTED)
            return "{node} became the primary of term {text} at {at}, as {other} had at {since}";
        return "{to} confirmed \"{text}\" at {at}, while {other} had been the primary since {since}";
    default:
        if (e->kind == REAL_EXITS)
            return "it never works again: {node} ended at {at}, and no node was left to print "
                   "\"{line}\"; " REAL_RESTART_ADVICE;
        if (!p->is_stated)
            return "it never works again: no job was done from {since}, when {node} printed \"{text}\", to the end at "
                   "{at}";
        return "it never works again: no node printed \"{line}\" from {since} to the end at {at}";
    }
}

/* The judge has read this line already, so it has its token. */
static const struct real_line *read_write(const struct trial *t, const struct real_event *e,
                                          struct real_write_line *out)
{
    const char *rest = "";
    const struct real_line *line = real_line_of(t->plan, t->run, e, &rest);
    const bool is_read = real_read_write_line(line, real_text(t->run, e), rest, out);
    ASSERT(is_read);
    return line;
}

static struct text stale_write_text(const struct trial *t, const struct real_event *stale,
                                    const struct real_event *newer, bool is_claim)
{
    struct real_write_line read[2];
    const struct real_line *line = read_write(t, stale, &read[0]);
    (void)read_write(t, newer, &read[1]);
    const uint64_t token[2] = {read[0].token, read[1].token};
    const char *key = read[0].key, *other_key = read[1].key;
    return PHRASE("{} wrote with token {}[ ({})], after {} had [?claimed|written with] [?the same token, so no store "
                  "can tell them "
                  "apart|token {}][?. If \"{}\" and \"{}\" have separate tokens, add `per key` to line {}]",
                  real_node_name(t->plan, stale->node), token[0], real_cut(line->is_per_key ? key : "", LINE_BYTES),
                  real_node_name(t->plan, newer->node), is_claim, token[0] == token[1], token[1],
                  t->run->injected == 0 && !line->is_per_key && strcmp(key, other_key) != 0, real_cut(key, LINE_BYTES),
                  real_cut(other_key, LINE_BYTES), line->line);
}

static struct text guess_words(const struct trial *t)
{
    const struct real_event *e = t->verdict.guessed_claim;
    return PHRASE("that {} had claimed its token, but not yet written, when it printed \"{}\". To replace this guess, "
                  "add `line \"TEXT\" means claim`",
                  real_node_name(t->plan, e->node), real_cut(real_text(t->run, e), LINE_BYTES));
}

/* Whether the stale change is not the request that the refusal names with `by`. To ignore that would hide the write. */
static bool is_beside_refused_request(const struct trial *t, const struct real_event *refusal)
{
    const char *rest, *named = real_line_of(t->plan, t->run, refusal, &rest)->statement;
    const struct real_event *change = t->verdict.stale.last;
    return named != NULL && change != NULL && !request_contains(real_statement(t->run, change), named);
}

/* What the verdict has taken on trust, and what it has not believed. */
static struct text write_violation_text(const struct trial *t, const struct real_event *stale,
                                        const struct real_event *newer, bool is_claim)
{
    struct text out = stale_write_text(t, stale, newer, is_claim);
    const char *rest;
    for (const struct real_event *e = stale; e != NULL; e = e == stale && !is_claim ? newer : NULL) {
        const enum real_meaning meaning = real_meaning_of(t->plan, t->run, e, &rest);
        SAY(&out, "[?. {} printed \"{}\", but the store shows a change]", meaning == MEANS_REFUSED,
            real_node_name(t->plan, e->node), real_cut(real_text(t->run, e), LINE_BYTES));
        SAY(&out, "[?. {} printed no line for its write, so the token is that of \"{}\"]", meaning == MEANS_CLAIM,
            real_node_name(t->plan, e->node), real_cut(real_text(t->run, e), LINE_BYTES));
        if (meaning == MEANS_REFUSED && e == stale && is_beside_refused_request(t, e))
            SAY(&out,
                ": {}. If an old owner may make that change, add `ignore change \"TEXT\"` with a part of its text",
                real_step_words(t, t->verdict.stale.last, LINE_BYTES));
    }
    if (t->verdict.guessed_claim != NULL)
        SAY(&out, ". This assumes {}", guess_words(t));
    return out;
}

void real_add_claim_notes(struct text *out, const struct trial *t)
{
    const struct real_verdict *v = &t->verdict;
    if (v->guessed_claim != NULL && v->stale.first == NULL)
        SAY(out, "Note: the answer assumes {:shown}.\n", guess_words(t));
    if (v->zombie != NULL && !trial_harms(t))
        SAY(out, "Note: {:shown}. If that is harm, add `require rule no-zombie-write`.\n",
            write_violation_text(t, v->zombie, v->rival, true));
}

struct text real_unprinted_words(const struct trial *t, const char *text)
{
    const struct real_line *longer = real_longer_line(t->plan, t->run, text);
    const struct real_event *indented = real_indented_line(t->plan, t->run, text);
    if (longer == NULL && indented != NULL)
        return PHRASE("{} printed {:quoted} only in an indented line; " REAL_INDENT_ADVICE,
                      real_node_name(t->plan, indented->node), text);
    if (longer == NULL)
        return PHRASE("no node printed {:quoted}; check its spelling", text);
    return PHRASE("each printed {:quoted} counted for {:quoted} (line {}) instead; " REAL_LONGER_ADVICE, text,
                  longer->text, longer->line);
}

struct text real_violation_text(const struct trial *t, uint32_t promise)
{
    const struct real_rules *rules = t->plan->rules;
    const struct real_promise *p = &rules->promise[promise];
    const struct violation *v = t->verdict.violation;
    const char *key = "";
    char words[400];
    ASSERT(t->verdict.broken >> promise & 1);
    while (v->invariant != promise)
        v++;
    if (p->harm >= HARM_LOST_UPDATE) {
        real_check_words(&rules->check[p->source], t->plan, t->run, words, sizeof words);
        return PHRASE("{}", (const char *)words);
    }
    if (p->harm == HARM_STALL && t->verdict.stopped.nodes != 0)
        return PHRASE("it never works again: {}", real_stopped_words(t, &t->verdict.stopped, v->other));
    const struct real_event *earlier = &t->run->events[v->other == 0 ? 0 : v->other - 1];
    const struct real_event *e = v->record == 0 ? earlier : &t->run->events[v->record - 1];
    if (p->harm == HARM_STALE_WRITE || p->harm == HARM_ZOMBIE_WRITE)
        return write_violation_text(t, e, earlier, p->harm == HARM_ZOMBIE_WRITE);
    const bool names_line = p->is_stated && rules->line[p->source].meaning != MEANS_JOB;
    (void)real_line_of(t->plan, t->run, e, &key);
    return PHRASE(violation_form(p, v, e, ended_without_release(t, earlier, e)),
                  NAMED("node", real_node_name(t->plan, e->node)), NAMED("to", real_node_name(t->plan, e->to)),
                  NAMED("other", real_node_name(t->plan, earlier->node)),
                  NAMED("text", real_cut(real_statement(t->run, e), LINE_BYTES)), NAMED("term", real_term_of(key)),
                  NAMED("line", names_line ? rules->line[p->source].text : ""),
                  NAMED("at", PHRASE("{:time}", in_milliseconds(v->at))),
                  NAMED("since", PHRASE("{:time}", in_milliseconds(earlier->at))));
}

struct text real_outcome(const struct trial *t)
{
    if (trial_harms(t))
        return PHRASE("violates {}: {}", trial_broken(t, 0)->rule,
                      real_violation_text(t, t->verdict.violation[0].invariant));
    if (t->verdict.problem.trouble != TROUBLE_NONE)
        return PHRASE("{}", t->verdict.problem.text);
    if (trial_missed(t) != 0)
        return PHRASE("this fault never happened: {}", t->plan->fault[lowest_bit(trial_missed(t))].written);
    return PHRASE("holds: no harm in this run[?, which ended during a fault]",
                  real_open_faults(t->plan, t->run, t->run->end) != 0);
}

/* Whether its schedule has an `until`, without which its faults may not do the same. */
static bool has_own_end(const struct trial *t)
{
    return t->schedule != NULL && t->plan->n_faults > 0 &&
           (strncmp(t->schedule, "until ", strlen("until ")) == 0 || strstr(t->schedule, "\nuntil ") != NULL);
}

void real_add_faults(struct text *out, const struct trial *t, const char *indent)
{
    for (uint32_t i = 0; i < t->plan->n_faults; i++)
        SAY(out, "{}{:shown}" PASTED "\n", indent, t->plan->fault[i].written);
    if (has_own_end(t))
        SAY(out, "{}until {:duration}" PASTED "\n", indent, t->plan->until);
}

void real_json_violations(struct text *out, const struct trial *t)
{
    json_open(out, "violations", '[');
    for (uint32_t i = 0; t != NULL && i < t->verdict.n_violations; i++) {
        const struct violation *v = &t->verdict.violation[i];
        JSON_OBJECT(out, "invariant", trial_broken(t, i)->rule, "at_ns", v->at, "text",
                    real_violation_text(t, v->invariant));
    }
    text_char(out, ']');
}

void real_json_faults(struct text *out, const struct trial *t)
{
    json_open(out, "faults", '[');
    for (uint32_t i = 0; t != NULL && i < t->plan->n_faults; i++)
        JSON_ITEMS(out, t->plan->fault[i].written);
    if (t != NULL && has_own_end(t))
        JSON_ITEMS(out, PHRASE("until {:duration}", t->plan->until));
    text_char(out, ']');
}

/* --- a program that failed ----------------------------------------------------------------------------------- */

/* The members of a cluster log this while they wait for each other, so add_cause() ignores it for them. */
static const char refused[] = "refused|ECONNREFUSED";

/* The first row that matches a line of the program wins. */
static const struct cause {
    const char *signs; /* substrings of an error message, separated by bars */
    const char *advice;
    bool may_be_closed; /* the cause may also be a folder that the programs' user cannot enter */
} causes[] = {
    {"No module named|Cannot find module|Cannot find package|cannot load such file|ClassNotFound|Can't locate",
     "A library or a script is missing. Install it, or activate its virtualenv before you start Fencepost. A .venv or "
     "node_modules beside the scenario is found by itself.",
     true},
    {": not found|command not found", "The command is not installed, or is not in PATH.", true},
    {"Permission denied|EACCES", "A file is not readable or not executable for the user that runs the programs.", true},
    {"can't open|cannot open|No such file",
     "Nodes start in the scenario's folder. A server starts in an empty one, and finds your files below $HERE.", true},
    {"name resolution|Name or service|EAI_AGAIN|ENOTFOUND|translate host name|getaddrinfo|no such host|UnknownHost",
     "Only the names of the scenario's nodes and servers resolve, and localhost. Give your server the name that the "
     "program uses, or set its address with an `env` line.",
     false},
    {"DATABASE_URL|REDIS_URL", "That variable is set only if the file has such a server. Add one, or an `env` line.",
     false},
    {"unreachable", "Programs reach only the scenario's own servers. Use a server's name, or localhost.", false},
    {refused,
     "No server listens at that port yet. Add a line such as `server db runs redis`, or start the node later with "
     "\"sleep 5; ...\".",
     false},
    {"flag provided but not defined|Bad directive|unknown flag|unrecognized option",
     "This version of the program does not have that option. The header of a cluster in `fencepost list clusters` says "
     "which version it was written for.",
     false},
    {"cannot be run as root|\"root\" execution", "PostgreSQL refuses to run as root. Leave out `--user root`.", false}};

bool real_shows(const char *line, const char *signs)
{
    char sign[40];
    for (size_t n; *signs != '\0'; signs += n + (signs[n] == '|')) {
        n = strcspn(signs, "|");
        ASSERT(n < sizeof sign);
        (void)append_text(sign, n + 1, 0, signs);
        if (request_contains(line, sign))
            return true;
    }
    return false;
}

static void add_cause(struct text *out, const struct real_file *f, const struct trial *t, uint32_t node,
                      bool quotes_line)
{
    const char *closed = workspace_closed_folder(f->pool.workspace);
    for (const struct cause *c = causes; c < causes + sizeof causes / sizeof *causes; c++)
        for (const struct real_event *e = t->run->events; e < t->run->events + t->run->n_events; e++) {
            if (e->node != node || e->kind != REAL_PRINTS || !real_shows(real_text(t->run, e), c->signs) ||
                (c->signs == refused && real_cluster_of(t->plan, node) != NULL))
                continue;
            SAY(out, "[?  It printed: {:shown}\n]  Likely cause: {}\n", quotes_line,
                real_cut(real_text(t->run, e), LINE_BYTES), c->advice);
            SAY(out,
                "[  Programs run as the user {:shown}, who cannot enter {:shown}. If they need it, move them, or "
                "choose "
                "another user with `--user root` or `--user NAME`.\n]",
                f->o->user == NULL ? "nobody" : f->o->user, c->may_be_closed ? closed : NULL);
            return;
        }
}

void real_add_problem(struct text *out, const struct real_file *f, const struct trial *t, const struct real_problem *p)
{
    uint32_t left = 0;
    if (p->trouble == TROUBLE_NONE)
        return;
    for (const struct real_event *e = t->run->events; e < t->run->events + t->run->n_events; e++)
        left += e->node == p->node && e->kind == REAL_PRINTS;
    bool is_cut = left > LAST_LINES;
    if (left > 0)
        SAY(out, "  The [?last lines|output] of {}:\n", is_cut, real_node_name(t->plan, p->node));
    for (const struct real_event *e = t->run->events; e < t->run->events + t->run->n_events; e++)
        if (e->node == p->node && e->kind == REAL_PRINTS && left-- <= LAST_LINES)
            SAY(out, "    | {:shown}\n", real_cut(real_text(t->run, e), 2 * LINE_BYTES));
    for (const struct real_event *e = t->run->events; e < t->run->events + t->run->n_events; e++)
        if (e->node == p->node && e->kind == REAL_NOTE && strstr(p->text, real_text(t->run, e)) == NULL)
            SAY(out, "  {:shown}\n", real_event_words(t, e, LINE_BYTES));
    if (p->trouble == TROUBLE_PROGRAM)
        add_cause(out, f, t, p->node, is_cut);
}

/* Warns of a key that contains its node's name, as in "order 7 by w1". It hides that w1 and w2 have done the same. */
static void add_named_key(struct text *out, const struct trial *t)
{
    const uint32_t workers = real_workers(t->plan);
    for (const struct real_event *e = t->run->events; e < t->run->events + t->run->n_events; e++) {
        const char *key, *node = real_node_name(t->plan, e->node);
        const struct real_line *line = real_line_of(t->plan, t->run, e, &key);
        if (workers == 1U << e->node || line == NULL || (line->meaning != MEANS_EFFECT && !line->is_per_key))
            continue;
        struct real_write_line write;
        if (real_has_token(line))
            key = real_read_write_line(line, real_text(t->run, e), key, &write) ? write.key : "";
        struct text words = PHRASE(" {} ", key), name = PHRASE(" {} ", node);
        const bool is_named = strchr(key, ' ') != NULL && strstr(text_c(&words), text_c(&name)) != NULL;
        text_done(out, &words);
        text_done(out, &name);
        if (!is_named)
            continue;
        SAY(out,
            "Note: the key {:quoted} has the name of {} in it, so another node's [?lock|effect] never counts as the "
            "same.\n",
            real_cut(key, LINE_BYTES), node, line->is_per_key);
        return;
    }
}

/* Whether every hold began and ended in the same instant. That suggests buffered output, which is all printed when
 * the program ends. */
static bool has_only_empty_holds(const struct trial *t)
{
    ns since[REAL_NODES_MAX + 1] = {0};
    uint32_t holding = 0, held = 0;
    for (const struct real_event *e = t->run->events; e < t->run->events + t->run->n_events; e++) {
        const char *key;
        const enum real_meaning meaning = real_meaning_of(t->plan, t->run, e, &key);
        if (holding >> e->node & 1 && e->at > since[e->node])
            return false;
        holding &= ~((uint32_t)(meaning == MEANS_NOT_HOLDING) << e->node);
        holding |= (uint32_t)(meaning == MEANS_HOLDING) << e->node;
        held |= holding;
        since[e->node] = e->at;
    }
    return held != 0 && holding == 0;
}

/* Two signs that the file and the program disagree about the names of locks. A node takes two keys of the one lock and
 * releases one of them by name, or it releases another key than the only one that it has taken. */
static void add_lock_keys(struct text *out, const struct trial *t)
{
    const char *taken[REAL_NODES_MAX][2] = {0}, *key;
    const struct real_line *hold = NULL;
    for (const struct real_event *e = t->run->events; e < t->run->events + t->run->n_events; e++) {
        const struct real_line *line = real_line_of(t->plan, t->run, e, &key);
        if (line == NULL)
            continue;
        const char **keys = taken[e->node];
        if (line->meaning == MEANS_HOLDING) {
            hold = line;
            keys[keys[0] != NULL && strcmp(keys[0], key) != 0] = key;
        }
        if (line->meaning != MEANS_NOT_HOLDING || hold == NULL || keys[0] == NULL)
            continue;
        const bool is_taken = strcmp(key, keys[0]) == 0 || (keys[1] != NULL && strcmp(key, keys[1]) == 0);
        if (hold->is_per_key ? keys[1] == NULL && !is_taken && *key != '\0' : keys[1] != NULL && is_taken) {
            SAY(out,
                hold->is_per_key ? "Note: {} took the lock {:quoted}, but released {:quoted}. For line {}, end both "
                                   "lines with the lock's name.\n"
                                 : "Note: {} held {:quoted} and {:quoted} at once. If these are two locks, write "
                                   "`means holding per key` in line {}.\n",
                real_node_name(t->plan, e->node), real_cut(keys[0], LINE_BYTES),
                real_cut(hold->is_per_key ? key : keys[1], LINE_BYTES), hold->line);
            return;
        }
        if (!hold->is_per_key)
            keys[0] = keys[1] = NULL;
    }
}

/* Notes the rules that may have checked nothing. Each situation can be legitimate, so it is no error, but a misspelt
 * key or text looks the same. `printed` has the lines that matched in any run. */
static void add_silent_rules(struct text *out, const struct trial *t, uint32_t printed)
{
    uint32_t meanings = 0;
    const struct real_event *indented;
    for (uint32_t rest = printed; rest != 0; rest &= rest - 1)
        meanings |= 1U << t->plan->rules->line[lowest_bit(rest)].meaning;
    for (const struct real_event *e = t->run->events; e < t->run->events + t->run->n_events; e++)
        if (e->kind == REAL_OUTPUT && real_text(t->run, e)[0] == '\0')
            text_add(out, "Note: a command of `output` printed nothing, which counts as 0. Is it spelt right?\n");
    for (uint32_t i = 0; i < t->plan->rules->n_lines; i++)
        if ((t->plan->rules->line[i].meaning == MEANS_NOT_HOLDING && !(meanings >> MEANS_NOT_HOLDING & 1)) ||
            (t->plan->rules->line[i].meaning == MEANS_CLAIM && !(printed >> i & 1)) ||
            (t->plan->rules->line[i].meaning == MEANS_WRITE && !(printed >> i & 1)))
            SAY(out, "Note: {}.\n", real_unprinted_words(t, t->plan->rules->line[i].text));
        else if ((indented = real_indented_line(t->plan, t->run, t->plan->rules->line[i].text)) != NULL)
            SAY(out, "Note: this line of {} was not judged, because it is indented: {:shown}\n",
                real_node_name(t->plan, indented->node), real_cut(real_text(t->run, indented), LINE_BYTES));
    if (has_only_empty_holds(t))
        text_add(out, "Note: every hold ended in the instant in which it began. If the output goes through a pipe, "
                      "flush each line.\n");
    add_named_key(out, t);
    add_lock_keys(out, t);
}

/* Notes the nodes that exited with an error. In a run with harm, an exit after a fault is expected, and is left out. */
void real_add_failed_nodes(struct text *out, const struct pool *pool, const struct trial *t)
{
    bool is_faulty = false;
    uint32_t told = 0;
    if (t->run->injected == 0 && real_status(t) == STATUS_GOOD)
        add_silent_rules(out, t, pool->printed);
    for (const struct real_event *e = t->run->events; e < t->run->events + t->run->n_events; e++) {
        is_faulty |= e->kind == REAL_FAULT_BEGINS;
        if (e->kind != REAL_EXITS || e->number == 0 || t->verdict.problem.trouble == TROUBLE_PROGRAM ||
            (is_faulty && trial_harms(t)))
            continue;
        SAY(out, "Note: {} ended with status {} at {:time}[?, without any fault].[ It printed: {:shown}]\n",
            real_node_name(t->plan, e->node), e->number, in_milliseconds(e->at), !is_faulty,
            real_cut(real_error_of(t, e), LINE_BYTES));
        if (++told == FAILURES_TOLD)
            return;
    }
}

const char *real_doubt_words(const struct pool *pool, const struct trial *fault_free)
{
    struct text notes = {0};
    real_add_failed_nodes(&notes, pool, fault_free);
    const bool has_notes = notes.n > 0 || notes.failed;
    text_free(&notes);
    return has_notes ? " It may have tested too little: see the notes." : "";
}

static void add_missed_fault(struct text *out, const struct trial *t, const struct real_fault *fault)
{
    struct text labels = {0};
    char label[REAL_LABEL_BYTES];
    const struct real_event *note = NULL;
    uint32_t matches = 0, shown = 0;
    for (const struct real_event *e = t->run->events; e < t->run->events + t->run->n_events; e++) {
        if (e->kind == REAL_NOTE && e->number == (uint32_t)(fault - t->plan->fault) + 1)
            note = e;
        if (fault->when == REAL_AT || e->node != fault->actor || e->kind != fault->verb)
            continue;
        matches += request_contains(real_text(t->run, e), fault->text);
        request_label(real_text(t->run, e), label);
        struct text quoted = PHRASE("{:quoted}", label);
        if (label[0] != '\0' && strstr(text_c(&labels), text_c(&quoted)) == NULL && shown++ < LABELS_SHOWN)
            SAY(&labels, "[?, ]{}", shown > 1, &quoted);
        text_done(&labels, &quoted);
    }
    SAY(out, "  This fault never happened: {:shown}\n", fault->written);
    if (note != NULL)
        SAY(out, "    {} {:shown}.\n", real_node_name(t->plan, note->node), real_text(t->run, note));
    else if (fault->duplicates && (fault->when == REAL_AT ? fault->at < t->run->end : matches >= fault->ordinal))
        text_add(out, "    No such UDP datagram followed, and TCP never delivers a message twice.\n");
    else if (fault->when == REAL_AT)
        SAY(out, "    The run ended at {:time}.\n", in_milliseconds(t->run->end));
    else if (matches > 0)
        SAY(out, "    The text matched only {#time|times}.\n", matches);
    else
        SAY(out, "    {} [?sent|[?did|printed]] [only these: {}|nothing with words in it][?, and more].\n",
            t->plan->node[fault->actor].name, fault->verb == REAL_SENDS, fault->verb == REAL_FILE, &labels,
            shown > LABELS_SHOWN);
    text_done(out, &labels);
}

static bool is_of_library(const struct real_plan *plan, uint32_t node)
{
    return node < plan->n_nodes && (plan->node[node].is_member || plan->node[node].is_built_in);
}

/* The library's servers are left out, because they are known to work without the missing features. */
struct text real_lacks_text(const struct real_plan *plan, const struct real_lacks *lacks)
{
    struct text list = {0};
    for (const struct real_lack *lack = lacks->lack; lack < lacks->lack + lacks->n; lack++) {
        struct text names = {0};
        for (uint32_t node = 0; node <= plan->n_nodes; node++)
            if (lack->nodes >> node & 1 && !is_of_library(plan, node))
                SAY(&names, "[?, ]{}", names.n > 0, real_node_name(plan, node));
        SAY(&list, "[?[?; ]{} in {}]", names.n > 0, list.n > 0, (const char *)lack->what, names);
    }
    return list;
}

void real_add_lacks(struct text *out, const struct real_plan *plan, const struct real_lacks *lacks)
{
    SAY(out, "[Not simulated: {:shown}.\n]", real_lacks_text(plan, lacks));
}

/* Whether the run ended too soon after its faults to show a stall. A run with a `progress` line has waited long
 * enough. */
static bool ended_too_soon(const struct trial *t)
{
    for (uint32_t i = 0; i < t->plan->rules->n_lines; i++)
        if (t->plan->rules->line[i].meaning == MEANS_PROGRESS)
            return false;
    return t->run->injected != 0 && t->run->unfinished != 0 && t->run->end >= t->plan->until &&
           real_quiet_from(t->plan, t->run) > t->run->end - SHORTEST_STALL;
}

struct text real_unreported_words(const struct trial *t)
{
    const struct real_event *e = t->verdict.unreported_change;
    return PHRASE("at {:time}, {}", in_milliseconds(e->at), real_step_words(t, e, LINE_BYTES / 2));
}

void real_add_forced_exit(struct text *out, const struct real_plan *plan, uint32_t node)
{
    SAY(out, "Note: in a deployment, {} did not end within its grace period after SIGTERM, so it needed SIGKILL.\n",
        real_node_name(plan, node));
}

void real_add_verdict(struct text *out, const struct real_file *f, const struct trial *t)
{
    const struct real_verdict *v = &t->verdict;
    const uint32_t open = real_status(t) == STATUS_GOOD ? real_open_faults(t->plan, t->run, t->run->end) : 0;
    for (uint32_t i = 0; i < v->n_violations; i++)
        SAY(out, "  " VERDICT "violates {}: {:shown}[?; both still held at the end]\n", trial_broken(t, i)->rule,
            real_violation_text(t, v->violation[i].invariant),
            trial_broken(t, i)->harm == HARM_TWO_HOLDERS && v->lasting >> v->violation[i].invariant & 1);
    if (v->problem.trouble != TROUBLE_NONE) {
        SAY(out, "  " VERDICT "[?undecided|error]: {:shown}\n", v->problem.trouble == TROUBLE_UNDECIDED,
            v->problem.text);
        real_add_problem(out, f, t, &v->problem);
    }
    for (uint32_t i = 0; i < t->plan->n_faults && t->run->is_whole && v->problem.trouble < TROUBLE_PROGRAM; i++)
        if (trial_missed(t) >> i & 1)
            add_missed_fault(out, t, &t->plan->fault[i]);
    if (real_status(t) == STATUS_GOOD)
        SAY(out,
            "  " VERDICT "holds: no harm in this run, which ended at {:time}[?. That may be too soon after the faults "
            "to see whether the "
            "nodes work again; set a later `until`]\n",
            in_milliseconds(t->run->end), open == 0 && ended_too_soon(t));
    for (uint32_t rest = open; rest != 0; rest &= rest - 1)
        SAY(out, "Note: the run ended during this fault, so nothing after it was tested: {:shown}\n",
            t->plan->fault[lowest_bit(rest)].written);
    if (trial_harms(t) && v->unprinted != NULL && real_printing_server(t->plan, t->run, v->unprinted) != NONE32)
        SAY(out, "Note: only a server printed {:quoted}, but only the lines of nodes are judged.\n", v->unprinted);
    for (uint32_t rest = t->run->injected & ~t->run->hit_message; rest != 0; rest &= rest - 1) {
        const struct real_fault *fault = &t->plan->fault[lowest_bit(rest)];
        if (fault->action == REAL_DROP || fault->action == REAL_DELAY)
            SAY(out, "Note: this fault met no message, so it tested nothing: {:shown}\n", fault->written);
    }
    if (v->unreported_change != NULL && real_status(t) == STATUS_GOOD)
        SAY(out, "Note: a write was not judged, because no line tells its token: {:shown}\n", real_unreported_words(t));
    real_add_claim_notes(out, t);
    if (real_forced_exit(t->run) != NULL)
        real_add_forced_exit(out, t->plan, real_forced_exit(t->run)->node);
    if (t->plan->rules->extra_time > 0)
        SAY(out, "Note: an `at end:` line was false at `until` ({:duration}), so the run went on to {:time}.\n",
            t->plan->until, in_milliseconds(t->run->end));
    if (t->run->injected != 0 && real_status(t) == STATUS_GOOD)
        add_named_key(out, t);
    real_add_failed_nodes(out, &f->pool, t);
    real_add_lacks(out, t->plan, &t->run->lacks);
}

/* --- repeating ----------------------------------------------------------------------------------------------- */

void real_add_difference(struct text *out, const struct trial *a, const struct trial *b)
{
    const struct real_event *at[2];
    if (b == NULL || !real_differ(a->plan, (const struct real_run *[]){a->run, b->run}, at))
        return;
    text_add(out, "Your programs do not repeat exactly. Two runs with the same faults first differ here:\n");
    for (int i = 0; i < 2; i++)
        if (at[i] == NULL)
            SAY(out, "  run {}: it ends\n", i + 1);
        else
            SAY(out, "  run {}: {:time}  {:shown}\n", i + 1, at[i]->at,
                real_event_words(i == 0 ? a : b, at[i], LINE_BYTES));
    text_add(out, "  Likely causes: an inode number, a counter of the kernel, a memory address, or a file that an "
                  "earlier run has left "
                  "in a `writable` folder.\n");
}

void real_add_repetition(struct text *out, const struct repetition *r)
{
    if (r->runs == 0)
        text_add(out, "The search was interrupted before it could play the finding again.");
    else if (r->different == NULL)
        SAY(out, "The finding repeated {#time|times} in {}.", r->harmful, r->runs);
    else
        SAY(out, "The finding did harm in {} of {} runs, not exact.", r->harmful, r->runs);
}
