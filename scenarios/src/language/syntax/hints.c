/* SPDX-License-Identifier: MIT
 *
 * hints.c - see hints.h.
 */
#include "scenarios/src/language/syntax/hints.h"

#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include "scenarios/src/language/syntax/words.h"

/* --- words ---------------------------------------------------------------------------------------- */

#define FAULT "fault", "fault that may happen"
#define FAILOVER "declare replicas as in 'server db replicas 2'; a program then fails over with 'promote db.2'"

static const struct {
    const char *what[3]; /* where the words are typed, as the message names it: "unknown WHAT 'word'" */
    const char *words, *hint;
} synonyms[] = {
    {{"step"}, "sleep idle delay", "did you mean 'wait' (idle) or 'work' (busy)?"},
    {{"step"}, "run do process compute", "did you mean 'work', as in 'work 5s'?"},
    {{"step"}, "lock mutex trylock setnx take obtain", "did you mean 'acquire'?"},
    {{"step"}, "unlock free", "did you mean 'release'?"},
    {{"step"}, "set", "use 'acquire LOCK' to take a lock, 'write STORE VALUE' to store a value, or 'let NAME = VALUE'"},
    {{"step"}, "del remove", "use 'release LOCK' to free a lock, or 'delete' to remove a value or row"},
    {{"step"}, "renew extend refresh keepalive expire pexpire", "did you mean 'keep'? It renews in the background"},
    {{"step"}, "get select load fetch", "did you mean 'read'?"},
    {{"step"}, "put store", "did you mean 'write'?"},
    {{"step"}, "mail email charge call", "a side effect is written as 'effect \"send mail\"'"},
    {{"step"}, "dequeue pop poll", "did you mean 'claim'?"},
    {{"step"}, "push publish", "did you mean 'enqueue'?"},
    {{"step"}, "ack finish done", "did you mean 'complete'?"},
    {{"step"}, "exit return quit break", "did you mean 'stop'? It ends the program"},
    {{"step"},
     "throw",
     "that is a fault: write it as in 'at 5s: throw NODE', outside the programs. The step is 'raise exception'"},
    {{"step"}, "try catch except", "handle an error on the line after its step, as in 'on refused: stop'"},
    {{"word here"}, "desc descending", "did you mean 'down', as in 'by priority down'?"},
    {{"word here"}, "asc ascending", "leave it out: 'by' takes the smallest value first"},
    {{"word here"}, "order sort", "write just 'by', as in 'read first jobs by priority'"},
    {{"step"}, "assert", "did you mean 'expect'? To stop quietly if a condition is false, write 'require'"},
    {{"step", "word here"}, "timeout", "limit the wait with 'within', as in 'acquire LOCK within 5s'"},
    {{"step", "statement"},
     "cron every schedule loop while",
     "write 'repeat every 1m:' in a node's program, with the steps below it"},
    {{"step"},
     "gc pause freeze stall",
     "a pause is a fault: write 'before NODE writes: pause NODE for 40s' on a line outside the programs"},
    {{"step"},
     "crash kill restart reboot",
     "a crash is a fault: write 'at 5s: crash NODE for 10s' on a line outside the programs"},
    {{"statement"}, "mutex lease", "declare a lock as in 'lock NAME central ttl 30s'"},
    {{"statement"}, "redis", "declare a lock as in 'lock NAME redis ttl 30s'"},
    {{"statement"}, "worker workers client process pod", "did you mean 'node'?"},
    {{"statement"}, "database db", "did you mean 'store' (keys and values) or 'table' (rows and columns)?"},
    {{"statement"}, "set let const var", "name a value as in 'param ttl = 10s'"},
    {{"statement"}, "timeout", "use 'until 5m' to end the run, or 'ttl 30s' on the line of a lock"},
    {{"kind of lock"}, "mutex etcd zookeeper consul", "use 'central' for a service that grants the lock"},
    {{"kind of lock"}, "redlock majority", "did you mean 'quorum'?"},
    {{"option of a lock"}, "timeout lease expire expires expiry px ex", "did you mean 'ttl'?"},
    {{"option of a lock"},
     "clock wall",
     "a case chooses the clock of the leases, as in 'case stepped without safe-clock with clock wall'"},
    {{"option of a queue"}, "timeout ttl visibility", "did you mean 'lease'?"},
    {{"option of a queue"}, "retries retry", "did you mean 'attempts'?"},
    {{"table"}, "into", "leave out 'into' and name the row, as in 'insert jobs/7 state \"new\"'"},
    {{"store"}, "from", "leave out 'from' and name the row or key, as in jobs/7"},
    {{"safeguard", "case or safeguard"},
     "fencing fence fenced fencing-token fencing-tokens token tokens",
     "did you mean 'store-token'?"},
    {{"safeguard", "case or safeguard"}, "idempotency idempotence idempotency-key", "did you mean 'effect-key'?"},
    {{FAULT}, "sigterm term terminate shutdown rollout redeploy", "did you mean 'deploy'?"},
    {{FAULT}, "exception raise panic", "did you mean 'throw'?"},
    {{FAULT}, "sleep", "did you mean 'pause'?"},
    {{FAULT}, "stop", "did you mean 'crash'?"},
    {{FAULT}, "promote demote failover", FAILOVER},
    {{"statement"}, "replica replicas promote demote", FAILOVER},
    {{"step"}, "failover switchover elect", "did you mean 'promote'?"},
    {{"step"}, "follow replicaof slaveof", "did you mean 'attach', as in 'attach db.1 to db.2'?"},
    {{"step"}, "stonith power poweroff shutdown", "did you mean 'power-off'?"},
    {{"option of a server"},
     "patroni raft sentinel",
     "a protocol follows the name, as in 'server db patroni replicas 3'"},
    {{"option of a server", "protocol or option of a server"},
     "standby standbys slaves followers",
     "did you mean 'replicas'? It counts the primary too"},
    {{"option of a server", "protocol or option of a server"}, "majority", "did you mean 'quorum'?"},
    {{"option of a lock"},
     "replica replicas",
     "write 'lock NAME redis-nx host db', and add the line 'server db replicas 2'"},
    {{"option of a queue"},
     "replica replicas",
     "write 'queue NAME skip-locked database db', and add the line 'server db replicas 2'"},
    {{"statement"}, "on", "a handler belongs into a program; for a shutdown hook, indent it below 'w1.hook:'"},
    {{"statement"}, "guard", "declare a safeguard as in 'safeguard NAME \"what it does\"'"},
    {{"step", "word below 'scenario'"}, "gate safeguard", "a 'safeguard' line begins at the left margin"},
    {{"step"}, "test may ignore param node seed net", "this line belongs at the left margin, so remove its indent"},
    {{"rule", "warning"}, "half-done", "did you mean 'whole-work'? That is the warning about half-done work"},
    {{"rule"}, "wrong wrong-result", "did you mean 'right-result'?"},
    {{"change of a clock"},
     "skew skews jump jumps step steps offset",
     "skew by a jump is written 'wall NAME jumps +5s'"},
    {{"verb"}, "locks", "did you mean 'acquires'?"},
    {{"verb"}, "unlocks", "did you mean 'releases'?"},
};

bool word_among(const char *word, const char *list)
{
    while (*list != '\0') {
        size_t length = strcspn(list, " "), i = 0;
        while (i < length && lower_case(word[i]) == list[i])
            i++;
        if (i == length && word[i] == '\0')
            return true;
        list += length + (list[length] == ' ');
    }
    return false;
}

#define X(terms, sentence, example) {terms, sentence, example},
const struct other_term other_terms[] = {OTHER_TERMS(X){0}};
#undef X

const struct other_term *other_term_find(const char *word)
{
    for (const struct other_term *term = other_terms; term->terms != NULL; term++)
        if (word_among(word, term->terms))
            return term;
    return NULL;
}

/* Whether a keyword was expected. Where a name was expected, a term from another system gets no hint. */
static bool expects_keyword(const char *what)
{
    char first[16];
    (void)snprintf(first, sizeof first, "%.*s", (int)strcspn(what, " "), what);
    return word_among(first, "statement step fault option rule");
}

const char *hint_for_word(const char *what, const char *word)
{
    for (size_t i = 0; i < sizeof synonyms / sizeof *synonyms; i++)
        for (const char *const *where = synonyms[i].what; *where != NULL; where++)
            if (strcmp(*where, what) == 0 && word_among(word, synonyms[i].words))
                return synonyms[i].hint;
    const struct other_term *term = expects_keyword(what) ? other_term_find(word) : NULL;
    return term != NULL ? term->sentence : NULL;
}

/* --- characters ------------------------------------------------------------------------------------- */

#define QUOTES "put a text in plain double quotes, as in \"done\""

static const struct {
    uint16_t codes[16];
    const char *name, *advice;
} characters[] = {
    {{'\''}, "a single quote", QUOTES},
    {{'`'}, "a backtick", QUOTES},
    {{';'}, "a semicolon", "delete it, and put each statement on its own line"},
    {{'{', '}'}, "a brace", "a list of names needs none, and a block begins with ':' and has indented lines"},
    {{'&'}, "an ampersand", "type 'and'"},
    {{'!'}, "an exclamation mark", "type 'not' or !="},
    {{0xAB, 0xB4, 0xBB, 0x2018, 0x2019, 0x201A, 0x201C, 0x201D, 0x201E, 0x2033, 0x2039, 0x203A},
     "a typographic quote",
     QUOTES},
    {{0xA0, 0x2007, 0x202F}, "a non-breaking space", "type a plain space"},
    {{0x2000, 0x2001, 0x2002, 0x2003, 0x2004, 0x2005, 0x2006, 0x2008, 0x2009, 0x200A, 0x205F, 0x3000},
     "a typographic space",
     "type a plain space"},
    {{0x200B}, "a zero-width space", "delete it"},
    {{0x200C, 0x200D, 0x200E, 0x200F, 0x2060}, "an invisible character", "delete it"},
    {{0xAD}, "a soft hyphen", "delete it"},
    {{0xFEFF}, "a byte order mark", "delete it"},
    {{0x2028, 0x2029}, "a line separator", "type a plain line break"},
    {{0x2010, 0x2011, 0x2012, 0x2013, 0x2014, 0x2015, 0x2212}, "a typographic dash", "type a plain hyphen: -"},
    {{0x2025, 0x2026}, "an ellipsis", "type two dots, as in w1..w9"},
    {{0x2192, 0x2794, 0x27F6, 0xF0E0}, "an arrow", "type ->"},
    {{0x2260}, "a not-equal sign", "type !="},
    {{0x2264}, "a less-or-equal sign", "type <="},
    {{0x2265}, "a greater-or-equal sign", "type >="},
    {{0xB5, 0x3BC}, "a micro sign", "type u, as in 250us"},
    {{0xFB00, 0xFB01, 0xFB02, 0xFB03, 0xFB04}, "a ligature", "type its letters one by one"},
};

static unsigned code_point(const unsigned char *p, size_t length)
{
    unsigned code = length == 1 ? p[0] : p[0] & (0x7FU >> length);
    for (size_t i = 1; i < length; i++)
        code = code << 6 | (p[i] & 0x3FU);
    return code;
}

void hint_for_character(const char *character, size_t length, char *out, size_t size)
{
    unsigned code = code_point((const unsigned char *)character, length);
    char number[16] = "";
    if (length > 1)
        (void)snprintf(number, sizeof number, " (U+%04X)", code);
    for (size_t i = 0; i < sizeof characters / sizeof *characters; i++)
        for (const uint16_t *known = characters[i].codes; *known != 0; known++)
            if (*known == code) {
                (void)snprintf(out, size, "this is %s%s; %s", characters[i].name, number, characters[i].advice);
                return;
            }
    if (code >= 0xFF01 && code <= 0xFF5E)
        (void)snprintf(out, size, "this is a full-width character%s; type %c", number, (int)(code - 0xFF01 + '!'));
    else
        (void)snprintf(out, size, "'%.*s'%s is allowed only in texts and comments; names use a-z, A-Z, 0-9, - and _",
                       (int)length, character, number);
}
