/* SPDX-License-Identifier: MIT
 *
 * hygiene_test.c - a user's names never collide with those of a lock, a protocol or the compiler.
 *
 * A metamorphic test: it renames the names of a scenario to words that a protocol or the compiler uses. The trace must
 * stay the same but for these names, and there must be no warning. FENCEPOST_SEED chooses other samples.
 */
#include <stdio.h>
#include <stdlib.h>

#include "scenarios/src/embedded.h"
#include "scenarios/src/language/expansion/expand.h"
#include "scenarios/src/language/rewrite/design.h"
#include "scenarios/src/language/syntax/hints.h"
#include "scenarios/src/runner/run.h"
#include "scenarios/src/text_buffer.h"
#include "scenarios/tests/library.h"
#include "scenarios/tests/played.h"
#include "sim/tests/test.h"

#define COMPILER_WORDS "key _key _round1 _claim-until _claim-left _key-is-none shared keys permits readers my host"
#define NAME_BYTES "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_"

enum { RENAMED_MAX = 24 };

/* --- one renaming ----------------------------------------------------------------------------------- */

struct new_names {
    uint32_t n;
    const char *from[RENAMED_MAX], *to[RENAMED_MAX];
};

static const struct new_names same_names;

/* A name may also be a part of one that the compiler has made, such as `w1.jobs-beat`. */
static void add_renamed(struct text *out, const char *text, const struct new_names *r, bool whole_words)
{
    while (*text != '\0') {
        const size_t word = strspn(text, NAME_BYTES);
        uint32_t i = 0;
        while (i < r->n &&
               (strncmp(text, r->from[i], strlen(r->from[i])) != 0 || (whole_words && strlen(r->from[i]) != word)))
            i++;
        const size_t n = i < r->n ? strlen(r->from[i]) : whole_words && word > 0 ? word : 1;
        if (i < r->n)
            text_add(out, r->to[i]);
        else
            text_bytes(out, text, n);
        text += n;
    }
}

/* The first case. It has no run if the text is refused. */
static struct played_case play_renamed(const char *text, const struct new_names *r)
{
    struct played_case p = {0};
    struct text other = {0};
    add_renamed(&other, text, r, true);
    p.scenario = scenario_parse(other.bytes, other.n, "test.fence", NULL, 0, &p.diags);
    p.compiled = p.scenario == NULL ? NULL : scenario_compile(p.scenario, 0, 0, 0, &p.diags);
    p.run = p.compiled == NULL ? NULL : REPLAY(CASE_COMPILED(p.compiled), .reads.what = FOR_JUDGEMENT);
    text_free(&other);
    return p;
}

static uint64_t hash_name(const struct played_case *p, int64_t name, const struct new_names *r)
{
    struct text text = {0};
    text_char(&text, ' ');
    add_renamed(&text, name == NONE16 ? "" : p->compiled->sim.names->text[name], r, false);
    const uint64_t hash = hash_bytes(text.bytes, text.n);
    text_free(&text);
    return hash;
}

/* The patience shows a param that was mistaken for a duration in the steps of a lock. */
static uint64_t hash_trace(const struct played_case *p, const struct new_names *r)
{
    uint32_t n;
    uint64_t h = (uint64_t)p->compiled->sim.patience;
    const struct record *first = sim_trace(p->run->sim, &n);
    for (const struct record *e = first; e < first + n; e++) {
        h = hash_step(hash_step(h, (uint64_t)e->at), e->verb);
        h = hash_step(hash_step(h, hash_name(p, e->actor, r)), hash_name(p, e->object, r));
        for (uint32_t i = 0; i < RECORD_FIELDS; i++) {
            const bool is_name = e->tag[i] == TAG_NAME || e->tag[i] == TAG_TEXT;
            h = hash_step(h, is_name ? hash_name(p, e->field[i], r) : (uint64_t)e->field[i]);
        }
    }
    return h;
}

/* A note may go by a name on purpose: a table called `jobs` gets one. */
static const char *first_warning(const struct played_case *p)
{
    const struct diags *all = scenario_warnings(p->scenario);
    for (const struct diag *d = all->row; d < all->row + all->n; d++)
        if (d->level == DIAG_WARNING)
            return d->text;
    return NULL;
}

/* NULL: it changes nothing but the names, or the message says that a word is reserved. */
static const char *problem_of(const struct played_case *after, const struct played_case *before,
                              const struct new_names *r)
{
    if (after->run == NULL)
        return strstr(after->diags.row[0].text, "another name") == NULL ? after->diags.row[0].text : NULL;
    if (first_warning(after) != NULL)
        return first_warning(after);
    return hash_trace(after, &same_names) != hash_trace(before, r) ? "the trace changes" : NULL;
}

/* If it fails, each name is renamed alone, to show which one it is. */
static void check_renaming(const char *what, const char *text, const struct played_case *before,
                           const struct new_names *all)
{
    struct played_case after = play_renamed(text, all);
    const char *problem = problem_of(&after, before, all);
    if (problem != NULL)
        test_failed(__FILE__, __LINE__, "%s: %s", what, problem);
    for (uint32_t i = 0; i < all->n && problem != NULL; i++) {
        const struct new_names one = {1, {all->from[i]}, {all->to[i]}};
        struct played_case alone = play_renamed(text, &one);
        if (problem_of(&alone, before, &one) != NULL)
            test_failed(__FILE__, __LINE__, "%s: with '%s' for '%s'", what, one.to[0], one.from[0]);
        played_free(&alone);
    }
    played_free(&after);
}

/* --- which words ------------------------------------------------------------------------------------ */

struct sampler {
    uint64_t state;
    uint32_t one_in; /* of the renamings is tried */
    uint32_t tried;
};

static struct sampler sampler_new(uint32_t one_in)
{
    const char *seed = getenv("FENCEPOST_SEED");
    return (struct sampler){.state = split_mix(seed == NULL ? 1 : strtoull(seed, NULL, 10)), .one_in = one_in};
}

/* A protocol's server has a name that the user's faults and declarations can use, such as `postgres`. */
static bool names_server(const struct source *src, const char *word)
{
    for (const struct token *t = src->tokens.row + 1; t < LIST_END(&src->tokens); t++)
        if (token_is(t - 1, "at") && token_is(t, word))
            return true;
    return false;
}

/* Words that the file itself has are left out: there the user's name would meet the user's own text. */
static void add_words(struct arena *arena, struct interner *words, const struct source *src, const struct scenario *s)
{
    for (const struct token *t = src->tokens.row; t < LIST_END(&src->tokens); t++)
        if (t->kind == T_WORD && !word_reserved(t->text) && !names_server(&s->src, t->text) &&
            interner_find(&unexpanded(s)->src.words, t->text, strlen(t->text)) == UINT32_MAX)
            (void)intern(arena, words, t->text, strlen(t->text));
}

/* All names are renamed at once. The words rotate, so that each name gets each word in one round. */
static void check_names(const char *what, const char *text, struct new_names r, struct sampler *s)
{
    struct played_case before = play_renamed(text, &same_names);
    struct arena arena = {0};
    struct source compiler = {0};
    struct interner words = {0};
    if (before.run == NULL) {
        test_failed(__FILE__, __LINE__, "%s: %s", what, before.diags.row[0].text);
        played_free(&before);
        return;
    }
    if (first_warning(&before) != NULL)
        test_failed(__FILE__, __LINE__, "%s: %s", what, first_warning(&before));
    source_read(&compiler, &arena, COMPILER_WORDS, strlen(COMPILER_WORDS), &before.diags);
    add_words(&arena, &words, &compiler, before.scenario);
    for (const struct protocol *p = before.scenario->protocols; p != NULL; p = p->next)
        add_words(&arena, &words, p->src, before.scenario);
    const uint32_t rounds = words.text.n > r.n ? words.text.n : r.n;
    for (uint32_t round = 0; round < rounds; round++) {
        if (split_mix(s->state++) % s->one_in != 0)
            continue;
        for (uint32_t i = 0; i < r.n; i++)
            r.to[i] = (round + i) % rounds < words.text.n ? words.text.row[(round + i) % rounds] : r.from[i];
        check_renaming(what, text, &before, &r);
        s->tried++;
    }
    arena_free(&arena);
    played_free(&before);
}

/* --- a design for each protocol and each kind of lock ----------------------------------------------- */

/* Each word that begins with a capital is a name to rename. */
#define COMMON_LINES                                                                             \
    "param Param = 7m\nstore Store\ntable Table\n  row Row Column 0\nnode Node peer\nuntil 8s\n" \
    "peer.inbox:\n  receive \"Kind\" as Message\n  write Store/got Message.Field\n"              \
    "Node, peer:\n  on failure: go on\n  let Variable = \"Key\"\n  let my.Shared = 1\n  write Store/Key 0\n"
#define COMMON_STEPS                                                                                   \
    "  read Store/[Variable] as Value\n  update Table/Row set Column Column + 1\n  work Param / 420\n" \
    "  for Each in 1 2:\n    send peer \"Kind\" Field my.Shared + Each\n    if Value > 5: break\n"

static void check_design(const char *what, const char *text, struct sampler *s)
{
    struct arena arena = {0};
    struct source src = {0};
    struct diags diags = {0};
    source_read(&src, &arena, text, strlen(text), &diags);
    struct new_names r = {0};
    for (uint32_t i = 0; i < src.words.text.n; i++)
        if (src.words.text.row[i][0] >= 'A' && src.words.text.row[i][0] <= 'Z')
            r.from[r.n++] = src.words.text.row[i];
    check_names(what, text, r, s);
    arena_free(&arena);
}

static void check_lock(const char *kind, const char *key, struct sampler *s)
{
    char text[2048];
    (void)snprintf(text, sizeof text,
                   "fencepost 2\nlock Lock %s\n" COMMON_LINES "  acquire Lock%s\n" COMMON_STEPS
                   "  write Store/[Variable] Value + 1 for Lock%s\n  release Lock%s\n",
                   kind, key, key, key);
    check_design(kind, text, s);
}

static void check_queue(const char *kind, struct sampler *s)
{
    char text[2048];
    (void)snprintf(text, sizeof text,
                   "fencepost 2\nqueue Queue %s\n  job \"a\"\n" COMMON_LINES
                   "  claim Queue within Param as Job\n  keep Job\n" COMMON_STEPS
                   "  enqueue Queue \"Added\"\n  complete Job\n",
                   kind);
    check_design(kind, text, s);
}

static void check_server(const char *kind, struct sampler *s)
{
    char text[2048];
    (void)snprintf(text, sizeof text,
                   "fencepost 2\nserver Server %s replicas 3\nstore data at Server\n" COMMON_LINES COMMON_STEPS
                   "  write data Value\n",
                   kind);
    check_design(kind, text, s);
}

static const char *with_arguments(const char *protocol)
{
    static const char *const needed[] = {"lock-server ttl 30s", "redis-zset permits 2", "redlock servers r1..r3",
                                         "sentinel sentinels s1..s3"};
    for (size_t i = 0; i < sizeof needed / sizeof *needed; i++)
        if (strcspn(needed[i], " ") == strlen(protocol) && strncmp(needed[i], protocol, strlen(protocol)) == 0)
            return needed[i];
    return protocol;
}

static void check_protocols(struct sampler *s)
{
    for (const struct embedded_file *f = protocol_files; f < protocol_files + protocol_files_n; f++)
        if (strstr(f->text, "to claim:") != NULL)
            check_queue(with_arguments(f->name), s);
        else if (strstr(f->text, "to acquire:") != NULL)
            check_lock(with_arguments(f->name), "", s);
        else
            check_server(with_arguments(f->name), s);
}

TEST("a lock per key captures none of the user's names")
{
    struct sampler s = sampler_new(1);
    check_lock("central ttl 10s", "/[me]", &s);
    check_lock("central ttl 10s keys Listed 1", "/[0 + my.Shared]", &s);
    CHECK(s.tried > 30);
}

TEST("a sample of the protocols' words can be the user's names")
{
    struct sampler s = sampler_new(40);
    check_protocols(&s);
    CHECK(s.tried > 20);
}

SLOW_TEST("each word of a protocol can be any of the user's names")
{
    struct sampler s = sampler_new(test_samples() || TEST_SLOW ? 8 : 1);
    check_protocols(&s);
    check_lock("etcd", "/[me]", &s);
    check_lock("central ttl 10s permits 2", "", &s);
}

/* --- the library ------------------------------------------------------------------------------------ */

/* False if the word is also a keyword or a column of this file, or if a random line draws by its spelling. */
static bool can_be_renamed(const char *text, const struct new_names *r)
{
    const struct new_names back = {1, {r->to[0]}, {r->from[0]}};
    struct played_case before = play_renamed(text, &same_names), after = play_renamed(text, r);
    const bool can = before.run != NULL && after.run != NULL && first_warning(&after) == NULL &&
                     hash_trace(&before, &same_names) == hash_trace(&after, &back);
    played_free(&before);
    played_free(&after);
    return can;
}

/* One name of every fourth file that has a protocol, a lock per key or a `for`. */
static void check_file(const char *path, const struct scenario *file, uint32_t case_index, void *sampler)
{
    if (case_index > 0 || file->written == NULL || design_has_replicas(file)) /* failovers poll for long */
        return;
    struct sampler *s = sampler;
    const struct source *src = &file->written->src;
    const char *name = NULL;
    uint32_t seen = 0;
    for (const struct token *t = src->tokens.row; t < LIST_END(&src->tokens); t++)
        if (t->kind == T_WORD && word_among(t->text, "let as param node store") && t[1].kind == T_WORD &&
            split_mix(s->state++) % ++seen == 0)
            name = t[1].text;
    const struct new_names to_unique = {1, {name}, {"Name"}};
    if (name == NULL || split_mix(s->state++) % 4 != 0 || !can_be_renamed(src->text, &to_unique))
        return;
    struct text text = {0};
    add_renamed(&text, src->text, &to_unique, true);
    check_names(path, text_c(&text), (struct new_names){1, {"Name"}, {NULL}}, s);
    text_free(&text);
}

TEST("the library's files run the same with a name that their protocol uses")
{
    struct sampler s = sampler_new(15);
    visit_library(check_file, &s);
    CHECK(s.tried > 0);
}

/* --- single collisions ------------------------------------------------------------------------------ */

#define KEYED_LOCK "fencepost 2\nlock account central ttl 10s\nstore db\nnode w\nw:\n"

TEST("in a step on a lock per key, [key] is the user's variable")
{
    CHECK(played_well(KEYED_LOCK "  let key = \"total\"\n  acquire account/[me]\n  write db/[key] 1 for account/[me]\n"
                                 "  read db/total as n\n  write db/copy n\nat end: expect db/copy = 1\n"));
}

TEST("without such a variable, [key] in that step is still the key of the lock")
{
    CHECK(played_well(KEYED_LOCK "  acquire account/[me]\n  write db/[key] 1 for account/[me]\n"
                                 "at end: expect db/w = 1\n"));
}

TEST("a key that is computed from my.shared asks for no shared grant")
{
    struct played_case p = played(KEYED_LOCK "  let my.shared = me\n  acquire account/[my.shared]\n  write db 1\n",
                                  NULL, 0);
    CHECK(p.scenario != NULL && p.scenario->protocols == NULL);
    played_free(&p);
}

TEST("no warning speaks of the comparisons that choose the key of a lock")
{
    struct played_case p = played(KEYED_LOCK "  let id = 7\n  acquire account/[id]\n  write db 1\n", NULL, 0);
    CHECK(p.scenario != NULL && first_warning(&p) == NULL);
    played_free(&p);
}

TEST("a misspelt variable is never corrected to one of the compiler's")
{
    struct played_case p = play_renamed(KEYED_LOCK "  acquire account/[me]\n  write db kex\n", &same_names);
    CHECK(p.scenario == NULL && strstr(p.diags.row[0].text, "_key") == NULL);
    played_free(&p);
}

TEST("a variable that [key] hides in the steps of a custom lock gets a warning")
{
    static const char text[] = "fencepost 2\ntable locks\nlock account custom\n  to acquire:\n    let key = Value\n"
                               "    insert locks/[key] owner key\n    hold for 10s\nnode w\nw: acquire account/[me]\n";
    struct played_case other = play_renamed(text, &(struct new_names){1, {"Value"}, {"unique"}});
    struct played_case same = play_renamed(text, &(struct new_names){1, {"Value"}, {"[key]"}});
    CHECK(other.run != NULL && first_warning(&other) != NULL && strstr(first_warning(&other), "not this variable"));
    CHECK(same.run != NULL && first_warning(&same) == NULL);
    played_free(&other);
    played_free(&same);
}

TEST("the user's own protocol keeps its columns and keywords, and can still use the scenario's params")
{
    static const char text[] =
        "fencepost 2\nprotocol mine\n  table jobs\n    as queue owner worker done state = \"done\"\n"
        "    row job state \"new\" worker none turn 0 last none limit 0\n"
        "  to claim:\n    let id = unique\n"
        "    update first jobs set state \"taken\" worker me turn next last id limit limit where state = \"new\" as "
        "job\n"
        "  to complete:\n    update job set state \"done\" last job where turn > 0\n"
        "param limit = 3\nparam Param = 0\nqueue q mine\n  job \"a\"\nnode w\n"
        "w:\n  let Variable = Param\n  claim q as Job\n  if Variable = 0: complete Job\n"
        "at end: expect q/a.limit = 3 and q/a.last = \"a\"\n";
    static const char *const words[] = {"state", "turn", "worker", "next", "unique", "first"};
    struct played_case before = played(text, NULL, 0);
    for (uint32_t i = 0; i < 6 && before.run != NULL; i++)
        check_renaming(
            "mine", text, &before,
            &(struct new_names){3, {"Param", "Variable", "Job"}, {words[i], words[(i + 1) % 6], words[(i + 2) % 6]}});
    played_free(&before);
}

TEST("a new variable in a replaced part takes no word away from the protocol")
{
    static const char text[] = "fencepost 2\nlock leader redis-nx\n  to release:\n    let Variable = 1\n"
                               "    if got = 1: update keys/lock set value none\n    wait Variable * 1s\n"
                               "node w\nw:\n  acquire leader\n  release leader\n";
    static const char *const words[] = {"unique", "value", "refused", "anyway", "row"};
    struct played_case before = played(text, NULL, 0);
    for (uint32_t i = 0; i < 5 && before.run != NULL; i++)
        check_renaming("redis-nx", text, &before, &(struct new_names){1, {"Variable"}, {words[i]}});
    played_free(&before);
}

TEST("a variable can have the name of a protocol's server, and a worker of that name gets a warning")
{
    static const char text[] = "fencepost 2\nlock leader etcd Server\nnode Node\nNode:\n  let Variable = 1s\n"
                               "  acquire leader\n  work Variable\n";
    struct played_case variable = play_renamed(text, &(struct new_names){2, {"Server", "Variable"}, {"", "etcd"}});
    struct played_case node = play_renamed(text, &(struct new_names){2, {"Server", "Node"}, {"", "etcd"}});
    struct played_case meant = play_renamed(text, &(struct new_names){2, {"Server", "Node"}, {"cluster etcd", "etcd"}});
    CHECK(variable.run != NULL && first_warning(&variable) == NULL);
    CHECK(node.run != NULL && first_warning(&node) != NULL && node.compiled->misread_line == 4);
    CHECK(meant.run != NULL && first_warning(&meant) == NULL);
    played_free(&variable);
    played_free(&node);
    played_free(&meant);
}
