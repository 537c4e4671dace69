/* SPDX-License-Identifier: MIT
 *
 * redis_stream.c - reads one connection to Redis, in RESP2 or RESP3, and tells what each command did (operations.h).
 *
 * Redis answers commands in their order, with one value each. Between MULTI and EXEC that value is QUEUED, and the real
 * answers are the elements of the answer to EXEC. After a command such as SUBSCRIBE, answers no longer match commands
 * one to one, so all later commands count as unanswered.
 */
#include "scenarios/src/real/operations.h"

#include <string.h>

/* All commands to which Redis gives the flag `readonly`, and those that concern only the connection or the server.
 * scenarios/tests/real/clients_test.sh compares this list with the server's own COMMAND. */
const char redis_reads[] =
    "ACL|ASKING|AUTH|BGREWRITEAOF|BGSAVE|BITCOUNT|BITFIELD_RO|BITPOS|CLIENT|COMMAND|COMMANDLOG|CONFIG|DBSIZE|DIGEST|"
    "DISCARD|DUMP|ECHO|EVALSHA_RO|EVAL_RO|EXISTS|EXPIRETIME|FCALL_RO|GEODIST|GEOHASH|GEOPOS|GEORADIUSBYMEMBER_RO|"
    "GEORADIUS_RO|GEOSEARCH|GET|GETBIT|GETRANGE|HELLO|HEXISTS|HEXPIRETIME|HGET|HGETALL|HKEYS|HLEN|HMGET|HPEXPIRETIME|"
    "HPTTL|HRANDFIELD|HSCAN|HSTRLEN|HTTL|HVALS|INFO|KEYS|LASTSAVE|LATENCY|LCS|LINDEX|LLEN|LOLWUT|LPOS|LRANGE|MEMORY|"
    "MGET|MONITOR|MULTI|OBJECT|PEXPIRETIME|PFCOUNT|PING|PSUBSCRIBE|PSYNC|PTTL|PUBSUB|PUNSUBSCRIBE|QUIT|RANDOMKEY|"
    "READONLY|READWRITE|REPLCONF|RESET|ROLE|SAVE|SCAN|SCARD|SCRIPT|SDIFF|SELECT|SENTINEL|SINTER|SINTERCARD|SISMEMBER|"
    "SLOWLOG|SMEMBERS|SMISMEMBER|SORT_RO|SRANDMEMBER|SSCAN|SSUBSCRIBE|STRLEN|SUBSCRIBE|SUBSTR|SUNION|SUNSUBSCRIBE|"
    "SYNC|TIME|TOUCH|TTL|TYPE|UNSUBSCRIBE|UNWATCH|WAIT|WAITAOF|WATCH|XINFO|XLEN|XPENDING|XRANGE|XREAD|XREVRANGE|ZCARD|"
    "ZCOUNT|ZDIFF|ZINTER|ZINTERCARD|ZLEXCOUNT|ZMSCORE|ZRANDMEMBER|ZRANGE|ZRANGEBYLEX|ZRANGEBYSCORE|ZRANK|ZREVRANGE|"
    "ZREVRANGEBYLEX|ZREVRANGEBYSCORE|ZREVRANK|ZSCAN|ZSCORE|ZUNION";

/* Neither their names nor their answers tell whether these have written. */
static const char unclear_commands[] = "FUNCTION|CLUSTER|MODULE|DEBUG|LTRIM|XAUTOCLAIM|XREADGROUP";
static const char reading_subcommands[] = "LIST|STATS|DUMP|HELP|INFO|NODES|SLOTS|SHARDS|KEYSLOT|MYID";
/* These write only with one of those options. */
static const char optional_writes[] = "SORT|GEORADIUS|GEORADIUSBYMEMBER|BITFIELD|GETEX";
static const char writing_options[] = "STORE|STOREDIST|SET|INCRBY|EX|PX|EXAT|PXAT|PERSIST";
const char redis_counted_writes[] =
    "SETNX|MSETNX|HSETNX|RENAMENX|DEL|UNLINK|HDEL|SADD|SREM|SMOVE|SPOP|ZREM|ZREMRANGEBYLEX|ZREMRANGEBYRANK|"
    "ZREMRANGEBYSCORE|ZPOPMIN|ZPOPMAX|LREM|LPOP|RPOP|LPUSHX|RPUSHX|LINSERT|EXPIRE|PEXPIRE|EXPIREAT|PEXPIREAT|PERSIST|"
    "MOVE|COPY|PFADD|XACK|XDEL|XTRIM";
const char redis_messages[] = "PUBLISH|SPUBLISH";
static const char blocking_commands[] =
    "BLPOP|BRPOP|BRPOPLPUSH|BLMOVE|BLMPOP|BZPOPMIN|BZPOPMAX|BZMPOP|XREAD|XREADGROUP|"
    "WAIT|WAITAOF";
static const char scripts[] = "EVAL|EVALSHA|FCALL";
static const char unmatched_answers[] = "SUBSCRIBE|PSUBSCRIBE|SSUBSCRIBE|UNSUBSCRIBE|PUNSUBSCRIBE|SUNSUBSCRIBE|MONITOR|"
                                        "SYNC|PSYNC|CLIENT REPLY";

/* --- values -------------------------------------------------------------------------------------------------- */

enum reading { READ_WHOLE, READ_CUT_SHORT, READ_INVALID };

/* The first line of a value, and the bytes of a string. */
struct item {
    unsigned char type;
    bool is_nil;
    size_t elements; /* how many values follow as its parts */
    const unsigned char *text;
    size_t length;
};

static enum reading read_item(const struct stream *s, size_t *at, struct item *out)
{
    const unsigned char *line = s->bytes + *at, *end = memchr(line, '\n', s->size - *at);
    if (end == NULL)
        return READ_CUT_SHORT;
    if (end - line < 2 || line[0] == 0 || strchr("+-:_,#($=!*~>%|", line[0]) == NULL)
        return READ_INVALID;
    const bool has_length = strchr("$=!", line[0]) != NULL, is_aggregate = strchr("*~>%|", line[0]) != NULL;
    *out = (struct item){.type = line[0], .text = line + 1, .length = (size_t)(end - line) - 2};
    out->is_nil = line[0] == '_' || ((has_length || is_aggregate) && line[1] == '-');
    *at = (size_t)(end - s->bytes) + 1;
    if (out->is_nil || (!has_length && !is_aggregate))
        return READ_WHOLE;
    if (!is_digit(line[1]))
        return READ_INVALID;
    uint64_t number = 0;
    for (const unsigned char *digit = line + 1; is_digit(*digit) && number <= s->size; digit++)
        number = 10 * number + (uint64_t)(*digit - '0');
    if (number + (has_length ? 2 : 0) > s->size - *at)
        return READ_CUT_SHORT;
    if (has_length) {
        out->text = s->bytes + *at;
        out->length = (size_t)number;
        *at += out->length + 2;
    } else { /* a map has pairs, and so has an attribute, which is followed by its value */
        out->elements = (size_t)(line[0] == '%' || line[0] == '|' ? 2 * number : number) + (line[0] == '|');
    }
    return READ_WHOLE;
}

static enum reading skip_values(const struct stream *s, size_t *at, uint64_t count)
{
    struct item item;
    for (; count > 0; count += item.elements, count--) {
        const enum reading result = read_item(s, at, &item);
        if (result != READ_WHOLE)
            return result;
    }
    return READ_WHOLE;
}

/* Reads a whole value. *head is its first item that is no attribute, and *parts is where its elements begin. */
static bool read_value(const struct stream *s, size_t *at, struct item *head, size_t *parts)
{
    while (read_item(s, at, head) == READ_WHOLE) {
        *parts = *at;
        if (skip_values(s, at, head->elements - (head->type == '|')) != READ_WHOLE)
            return false;
        if (head->type != '|')
            return true;
    }
    return false;
}

/* Whether the item's first word is one of these. */
static bool item_is(const struct item *item, const char *words)
{
    char word[REAL_NAME_BYTES] = "";
    if (item->length < sizeof word || item->type == '-')
        memcpy(word, item->text, item->length < sizeof word ? item->length : sizeof word - 1);
    return word[0] != '\0' && real_begins_with(word, words);
}

/* --- scripts ------------------------------------------------------------------------------------------------- */

static bool is_in_name(unsigned char c) { return is_letter(c) || is_digit(c) || c == '_'; }

/* The first place from `at` on where the script has this whole word. NULL: there is none. */
static const unsigned char *find_word(const struct item *script, const unsigned char *at, const char *word)
{
    const size_t n = strlen(word);
    for (const unsigned char *end = script->text + script->length; (size_t)(end - at) >= n; at++)
        if (memcmp(at, word, n) == 0 && (at == script->text || !is_in_name(at[-1])) &&
            (at + n == end || !is_in_name(at[n])))
            return at;
    return NULL;
}

/* Whether the call of this command changes data each time that the script runs. `arguments` is behind its name. */
static bool always_writes(const struct item *script, const struct item *command, const unsigned char *arguments)
{
    static const char *const branches[] = {"and", "or", "return", "for", "while", "repeat", "function", "--"};
    for (size_t i = 0; i < sizeof branches / sizeof *branches; i++) {
        const unsigned char *branch = find_word(script, script->text, branches[i]);
        if (branch != NULL && branch < arguments)
            return false;
    }
    uint32_t commas = 0; /* a third argument of SET may be a condition, such as NX */
    for (; arguments < script->text + script->length && *arguments != ')' && *arguments != '('; arguments++)
        commas += *arguments == ',';
    const bool is_plain_set = item_is(command, "set") && commas == 2 && arguments < script->text + script->length &&
                              *arguments == ')';
    return is_plain_set || item_is(command, "hset|incr|incrby|lpush|rpush");
}

/* Looks at each redis.call() and redis.pcall(). A script has only read if each names a reading command in quotes. If
 * its only write comes before its first `if`, it has made that change whatever it answers. */
static enum change change_of_script(const struct item *script)
{
    const unsigned char *end = script->text + script->length, *first_test = find_word(script, script->text, "if");
    enum change change = CHANGE_NONE;
    bool has_calls = false, is_unclear = false;
    for (const unsigned char *at = script->text; end - at >= 4; at++) {
        if (memcmp(at, "call", 4) != 0)
            continue;
        const unsigned char *quote = at + 4, *closes = NULL;
        while (quote < end && (*quote <= ' ' || *quote == '('))
            quote++;
        if (quote < end && (*quote == '"' || *quote == '\''))
            closes = memchr(quote + 1, *quote, (size_t)(end - quote) - 1);
        is_unclear |= closes == NULL;
        if (closes == NULL)
            continue;
        const struct item name = {.text = quote + 1, .length = (size_t)(closes - quote) - 1};
        has_calls = true;
        if (item_is(&name, redis_messages)) {
            change = change == CHANGE_NONE ? CHANGE_NO_BYTES : change;
        } else if (!item_is(&name, redis_reads)) {
            if (change == CHANGE_MADE) /* the first write may only count attempts */
                return CHANGE_UNGUARDED;
            if (first_test == NULL || at > first_test)
                return lua_may_write_and_refuse(script->text, script->length) ? CHANGE_UNGUARDED : CHANGE_TRIED;
            if (!always_writes(script, &name, closes))
                return CHANGE_UNGUARDED;
            change = CHANGE_MADE;
        }
    }
    if (change == CHANGE_MADE && is_unclear)
        return CHANGE_UNGUARDED;
    return has_calls && !is_unclear ? change : CHANGE_UNKNOWN;
}

static void remember_hash(struct traffic_reader *x, const char *hash, size_t n, enum change change)
{
    const uint32_t i = intern(&x->arena, &x->scripts, hash, n);
    if (i == x->script_changes.n) {
        *LIST_ADD(&x->arena, &x->script_changes) = change;
    } else if (i < x->script_changes.n && change != x->script_changes.row[i]) {
        x->script_changes.row[i] = change;
        x->has_learnt_late = true;
    }
}

static void remember_script(struct traffic_reader *x, const struct item *script)
{
    char hash[SHA1_DIGITS + 1];
    sha1_text(script->text, script->length, hash);
    remember_hash(x, hash, SHA1_DIGITS, change_of_script(script));
}

static enum change change_of_known_script(const struct traffic_reader *x, const struct item *hash)
{
    const uint32_t i = interner_find(&x->scripts, (const char *)hash->text, hash->length);
    return i < x->script_changes.n ? x->script_changes.row[i] : CHANGE_UNKNOWN;
}

/* FUNCTION LOAD. Each function is a script under its name, up to the next one. A library with a further function, which
 * any of them could call, stays unknown. A name that is loaded again counts with the worst of its texts. */
static void remember_functions(struct traffic_reader *x, const struct item *library)
{
    static const char registers[] = "register_function";
    const unsigned char *end = library->text + library->length;
    int further_functions = 0;
    for (const unsigned char *at = library->text; (at = find_word(library, at, "function")) != NULL; at++)
        further_functions++;
    for (const unsigned char *at = library->text; (at = find_word(library, at, registers)) != NULL; at++)
        further_functions--;
    for (const unsigned char *at = find_word(library, library->text, registers), *next; at != NULL; at = next) {
        next = find_word(library, at + 1, registers);
        const unsigned char *ends = next != NULL ? next : end, *quote = at + strlen(registers), *closes = NULL;
        while (quote < ends && (*quote <= ' ' || *quote == '('))
            quote++;
        if (quote < ends && (*quote == '"' || *quote == '\''))
            closes = memchr(quote + 1, *quote, (size_t)(ends - quote) - 1);
        if (closes == NULL)
            continue;
        const unsigned char *function = find_word(library, closes, "function");
        const bool is_whole = further_functions == 0 && function != NULL && function < ends;
        const unsigned char *begins = is_whole ? function + strlen("function") : ends;
        const enum change change = change_of_script(&(struct item){.text = begins, .length = (size_t)(ends - begins)});
        const char *name = (const char *)quote + 1;
        const uint32_t known = interner_find(&x->scripts, name, (size_t)(closes - quote) - 1);
        if (known >= x->script_changes.n || x->script_changes.row[known] < change)
            remember_hash(x, name, (size_t)(closes - quote) - 1, change);
    }
}

/* --- commands ------------------------------------------------------------------------------------------------ */

enum { NAME, FIRST, SECOND, KEPT_WORDS };

struct command {
    uint32_t operation;
    struct item word[KEPT_WORDS], last_word;
    size_t n_words;
    bool returns_old_value; /* as with SET ... GET, so nil says nothing about its success */
    bool has_writing_option;
};

static void add_word(struct command *c, struct item word)
{
    c->has_writing_option |= c->n_words > FIRST && item_is(&c->word[NAME], optional_writes) &&
                             item_is(&word, writing_options);
    if (c->n_words < KEPT_WORDS)
        c->word[c->n_words] = word;
    else
        c->returns_old_value |= item_is(&c->word[NAME], "SET") && item_is(&word, "GET");
    c->last_word = word;
    c->n_words++;
}

/* A command is an array of strings. For use by hand, Redis also takes a line of words. */
static enum reading read_command(const struct stream *s, size_t *at, struct command *c)
{
    struct item array, word;
    if (s->bytes[*at] == '*') {
        enum reading result = read_item(s, at, &array);
        for (size_t i = 0; result == READ_WHOLE && i < array.elements; i++) {
            result = read_item(s, at, &word);
            if (result == READ_WHOLE && (word.type != '$' || word.is_nil))
                return READ_INVALID;
            if (result == READ_WHOLE)
                add_word(c, word);
        }
        return result;
    }
    const unsigned char *end = memchr(s->bytes + *at, '\n', s->size - *at);
    if (end == NULL)
        return READ_CUT_SHORT;
    for (const unsigned char *begins = s->bytes + *at, *p = begins; p <= end; p++) {
        if (*p <= ' ' && p > begins)
            add_word(c, (struct item){.text = begins, .length = (size_t)(p - begins)});
        if (*p <= ' ')
            begins = p + 1;
    }
    *at = (size_t)(end - s->bytes) + 1;
    return READ_WHOLE;
}

static enum change change_of_command(const struct traffic_reader *x, const struct command *c)
{
    const struct item *name = &c->word[NAME];
    if (item_is(name, redis_reads) || item_is(name, "EXEC"))
        return CHANGE_NONE;
    if ((item_is(name, optional_writes) && !c->has_writing_option) ||
        (item_is(name, "FUNCTION|CLUSTER|MODULE") && c->n_words > FIRST &&
         item_is(&c->word[FIRST], reading_subcommands)))
        return CHANGE_NONE;
    if (item_is(name, redis_messages))
        return CHANGE_NO_BYTES;
    if (item_is(name, "EVAL") && c->n_words > FIRST)
        return change_of_script(&c->word[FIRST]);
    if (item_is(name, "EVALSHA|FCALL") && c->n_words > FIRST)
        return change_of_known_script(x, &c->word[FIRST]);
    /* The command of a module has a dot in its name, as JSON.GET has. */
    if (item_is(name, scripts) || item_is(name, unclear_commands) || item_is(name, optional_writes) ||
        memchr(name->text, '.', name->length) != NULL)
        return CHANGE_UNKNOWN;
    return CHANGE_TRIED;
}

static void add_command(struct traffic_reader *x, struct command *c, size_t begins, size_t ends)
{
    const struct item *name = &c->word[NAME];
    const enum real_protocol form = x->sent.bytes[begins] == '*' ? PROTOCOL_REDIS : PROTOCOL_OTHER;
    const char *text = traffic_words(x, form, false, x->sent.bytes + begins, ends - begins);
    c->returns_old_value |= item_is(name, "GETSET");
    c->operation = traffic_add(x, stream_event(&x->sent, ends - 1), text, change_of_command(x, c));
    uint64_t shape = hash_step(hash_bytes(name->text, name->length), c->n_words);
    if (item_is(name, scripts) && c->n_words > FIRST)
        shape = hash_step(shape, hash_bytes(c->word[FIRST].text, c->word[FIRST].length));
    traffic_operation(x, c->operation)->shape = shape;
}

/* --- answers ------------------------------------------------------------------------------------------------- */

static bool is_error(const struct item *answer) { return answer->type == '-' || answer->type == '!'; }

/* A script may have written before it failed, and its answer is whatever its author chose. */
static enum change change_by_answer(const struct command *c, enum change by_text, const struct item *answer)
{
    const bool is_zero = strchr(":*~%", answer->type) != NULL && item_is(answer, "0");
    if (item_is(&c->word[NAME], scripts))
        return is_error(answer) && item_is(answer, "NOSCRIPT|NOAUTH|LOADING|BUSY") ? CHANGE_NONE : by_text;
    if (is_error(answer))
        return CHANGE_NONE;
    if (item_is(&c->word[NAME], "GETSET"))
        return CHANGE_MADE;
    if (by_text != CHANGE_TRIED || c->returns_old_value)
        return by_text;
    if (answer->is_nil || (is_zero && item_is(&c->word[NAME], redis_counted_writes)))
        return CHANGE_NONE;
    if (!is_zero)
        return CHANGE_MADE;
    /* A command that overwrites, or whose result is the new value, has written even so. */
    const bool has_condition = c->n_words > SECOND && item_is(&c->word[SECOND], "NX|XX|GT|LT");
    return item_is(&c->word[NAME], "HSET|ZADD|GEOADD|SETBIT|INCR|INCRBY|DECR|DECRBY|HINCRBY") && !has_condition
               ? CHANGE_MADE
               : CHANGE_UNKNOWN;
}

/* The number of the first event at this time or later. */
static uint32_t instant_begins(const struct real_run *run, ns at)
{
    uint32_t low = 0, high = run->n_events;
    while (low < high) {
        const uint32_t middle = low + (high - low) / 2;
        if (run->events[middle].at < at)
            low = middle + 1;
        else
            high = middle;
    }
    return low + 1;
}

struct redis_reader {
    struct traffic_reader *traffic;
    LIST(struct command) queued; /* since MULTI */
    bool is_in_transaction;
    size_t at;         /* in the received stream; SIZE_MAX: no more answers can be matched */
    uint32_t from, to; /* the latest answered command ran between these events */
};

/* Redis executes the commands of all ready clients first, and then answers them in another order. So a reply dates a
 * command only to its instant. And an answer, which begins at `begins`, can wait behind others that the client has not
 * read. A command that does not block has then run as soon as it had arrived and the server was seen to work. */
static void date_command(struct redis_reader *r, const struct command *c, size_t begins)
{
    const struct real_run *run = r->traffic->run;
    const struct real_operation *o = traffic_operation(r->traffic, c->operation);
    const ns previous = r->to == 0 ? 0 : run->events[r->to - 1].at;
    const ns due = o->event->arrived_at > previous ? o->event->arrived_at : previous;
    const uint32_t earliest = o->event->arrived >= r->from ? o->event->arrived + 1 : r->from;
    r->from = instant_begins(run, o->answered->at);
    r->to = real_number(run, o->answered);
    if (item_is(&c->word[NAME], blocking_commands) || earliest >= r->from)
        return;
    r->from = earliest;
    if (begins == 0 || stream_event(&r->traffic->received, begins - 1)->at <= due)
        return;
    const struct real_event *e = &run->events[instant_begins(run, due) - 1];
    while (e < o->answered && (e->kind != REAL_SENDS || e->node != o->answered->node || real_number(run, e) < earliest))
        e++;
    if (e->at < o->answered->at)
        r->to = instant_begins(run, e->at + 1) - 1;
}

/* A NULL answer means that the command was discarded. */
static void settle(struct redis_reader *r, const struct command *c, const struct item *answer,
                   const struct real_event *reply)
{
    struct traffic_reader *x = r->traffic;
    struct real_operation *o = traffic_operation(x, c->operation);
    o->commit = answer == NULL ? COMMIT_NEVER : COMMIT_DONE;
    o->from = r->from;
    o->to = r->to;
    o->ends = real_number(x->run, reply);
    if (answer == NULL)
        return;
    o->change = change_by_answer(c, o->change, answer);
    o->is_confirmed = o->change > CHANGE_NO_BYTES && !is_error(answer) && (!answer->is_nil || c->returns_old_value);
    if (real_begins_with(o->text, "SCRIPT LOAD") && c->n_words > SECOND)
        remember_script(x, &c->word[SECOND]);
    else if (real_begins_with(o->text, "FUNCTION LOAD") && !is_error(answer))
        remember_functions(x, &c->last_word);
    else if (item_is(&c->word[NAME], "EVAL|EVAL_RO") && c->n_words > FIRST)
        remember_script(x, &c->word[FIRST]);
    else if (item_is(&c->word[NAME], "EVALSHA") && c->n_words > FIRST && o->change == CHANGE_UNKNOWN &&
             change_of_known_script(x, &c->word[FIRST]) == CHANGE_UNKNOWN)
        remember_hash(x, (const char *)c->word[FIRST].text, c->word[FIRST].length, CHANGE_UNKNOWN);
}

/* `answer` is that of EXEC or DISCARD, and its elements begin at `parts`. */
static void end_transaction(struct redis_reader *r, const struct item *answer, size_t parts,
                            const struct real_event *reply)
{
    struct item element;
    size_t ignored;
    for (const struct command *c = r->queued.row; c < LIST_END(&r->queued); c++) {
        if (answer->type != '*' || answer->is_nil)
            settle(r, c, NULL, reply);
        else if (answer->elements == r->queued.n && read_value(&r->traffic->received, &parts, &element, &ignored))
            settle(r, c, &element, reply);
        else
            traffic_operation(r->traffic, c->operation)->commit = COMMIT_UNKNOWN;
    }
    r->queued.n = 0;
    r->is_in_transaction = false;
}

/* The queued commands of an EXEC without an answer may have run from its arrival on. */
static void leave_unanswered(struct redis_reader *r, const struct command *c)
{
    const struct real_event *e = traffic_operation(r->traffic, c->operation)->event;
    r->at = SIZE_MAX;
    for (uint32_t i = 0; i < r->queued.n && item_is(&c->word[NAME], "EXEC") && e->arrived != 0; i++) {
        struct real_operation *o = traffic_operation(r->traffic, r->queued.row[i].operation);
        o->commit = COMMIT_UNKNOWN;
        o->from = e->arrived;
    }
}

static void read_answer(struct redis_reader *r, const struct command *c)
{
    struct traffic_reader *x = r->traffic;
    struct real_operation *o = traffic_operation(x, c->operation);
    struct item answer;
    size_t begins, parts;
    do { /* a push is a notice, and no answer */
        begins = r->at;
        if (r->at == SIZE_MAX || !read_value(&x->received, &r->at, &answer, &parts)) {
            leave_unanswered(r, c);
            return;
        }
    } while (answer.type == '>' && !real_begins_with(o->text, unmatched_answers));
    o->answered = stream_event(&x->received, begins);
    o->answer = traffic_words(x, PROTOCOL_REDIS, true, x->received.bytes + begins, r->at - begins);
    date_command(r, c, begins);
    if (r->is_in_transaction && answer.type == '+' && item_is(&answer, "QUEUED")) {
        o->commit = COMMIT_NEVER;
        if (r->queued.n > 0)
            o->transaction = traffic_operation(x, r->queued.row[0].operation)->transaction;
        *LIST_ADD(&x->arena, &r->queued) = *c;
    } else {
        settle(r, c, &answer, o->answered);
    }
    if (item_is(&c->word[NAME], "EXEC|DISCARD|RESET"))
        end_transaction(r, &answer, parts, o->answered);
    r->is_in_transaction |= item_is(&c->word[NAME], "MULTI") && !is_error(&answer);
    if (real_begins_with(o->text, unmatched_answers))
        r->at = SIZE_MAX;
}

size_t redis_read(struct traffic_reader *x)
{
    struct redis_reader r = {.traffic = x};
    for (size_t at = 0; at < x->sent.size && !x->arena.failed;) {
        const size_t begins = at;
        struct command c = {0};
        const enum reading result = read_command(&x->sent, &at, &c);
        if (result != READ_WHOLE)
            return result == READ_INVALID ? begins : x->sent.size;
        if (c.n_words == 0)
            continue;
        add_command(x, &c, begins, at);
        read_answer(&r, &c);
    }
    return x->sent.size;
}
