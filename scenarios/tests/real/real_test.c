/* SPDX-License-Identifier: MIT
 *
 * real_test.c - requests as words, lasting harm, and damaged input for the readers of this folder.
 */
#include "scenarios/src/real/real.h"

#include "scenarios/src/language/scenario.h"
#include "sim/tests/test.h"

#include <stdlib.h>
#include <string.h>

#define BYTES(text) (text), sizeof(text) - 1

static const struct sample {
    enum real_protocol protocol;
    bool is_reply;
    const char *bytes;
    size_t n;
    const char *words;
} samples[] = {
    {PROTOCOL_REDIS, false, BYTES("*3\r\n$3\r\nSET\r\n$1\r\na\r\n$2\r\n10\r\n*1\r\n$4\r\nEXEC\r\n"), "SET a 10; EXEC"},
    {PROTOCOL_REDIS, true, BYTES("*2\r\n$-1\r\n:7\r\n"), "nil 7"},
    {PROTOCOL_POSTGRES, false, BYTES("Q\0\0\0\x0dSELECT 1\0"), "SELECT 1"},
    {PROTOCOL_POSTGRES, true, BYTES("D\0\0\0\x0c\0\1\0\0\0\00220C\0\0\0\x0dSELECT 1\0"), "20; SELECT 1"},
    {PROTOCOL_POSTGRES, true, BYTES("D\0\0\0\x0e\0\1\0\0\0\4\xff\xff\xff\xfe"), "-2"},
    {PROTOCOL_OTHER, false, BYTES("put 0 60\r\nab\r\n"), "put 0 60 ab"},
    {PROTOCOL_OTHER, false, BYTES("\0\0\1e\x83xy\x08orders/4\x12\x04"), "orders/4"}};
enum { SAMPLES = sizeof samples / sizeof *samples };

static struct real_message described(uint8_t protocol, bool is_reply, const char *bytes, size_t n)
{
    struct real_message m = {(const unsigned char *)bytes, n, is_reply, .protocol = protocol};
    request_describe(&m);
    return m;
}

TEST("requests read as their words")
{
    for (const struct sample *s = samples; s < samples + SAMPLES; s++) {
        const struct real_message m = described((uint8_t)s->protocol, s->is_reply, s->bytes, s->n);
        CHECK(strcmp(m.words, s->words) == 0);
    }
}

TEST("a label has no time token or generated name")
{
    static const char *const pairs[][2] = {{"SET balance 10", "SET balance"},
                                           {"EVALSHA c3f8721cbb 1 account", "EVALSHA"},
                                           {"GET celery-task-meta-af31", "GET celery-task-meta"},
                                           {"12:30:01 charged order:7", "charged order"}};
    char label[REAL_LABEL_BYTES];
    for (size_t i = 0; i < sizeof pairs / sizeof *pairs; i++) {
        request_label(pairs[i][0], label);
        CHECK(strcmp(label, pairs[i][1]) == 0);
    }
}

static struct real_event sql_event = {.kind = REAL_SENDS, .protocol = PROTOCOL_POSTGRES};

static const struct real_run *run_with(const char *statement)
{
    static char text[REAL_TEXT_BYTES];
    static const struct real_run run = {.events = &sql_event, .texts = text, .n_events = 1};
    (void)append_text(text, sizeof text, 0, statement);
    return &run;
}

TEST("statements differ by their text without its literals")
{
    static const struct {
        const char *a, *b;
        bool are_same;
    } pairs[] = {{"UPDATE j SET a = 'it''s' WHERE id IN (1, 2.5)", "UPDATE j SET a = NULL WHERE id IN (3)", true},
                 {"UPDATE j SET a = $1; BIND x y", "UPDATE j SET a = $1", true},
                 {"UPDATE j SET a = 1 WHERE id = 1", "UPDATE j SET a = 1 WHERE id = 1 AND token = 2", false},
                 {"UPDATE j SET a = 1 WHERE t < 2", "UPDATE j SET a = 1 WHERE t <= 2", false},
                 {"UPDATE j SET a = 'no end", "UPDATE j SET b = 'no end", false}};
    for (size_t i = 0; i < sizeof pairs / sizeof *pairs; i++) {
        const uint64_t shape = request_shape(run_with(pairs[i].a), &sql_event);
        CHECK((shape == request_shape(run_with(pairs[i].b), &sql_event)) == pairs[i].are_same);
    }
}

/* A copy of exactly its size, so that a sanitizer sees a read past its end. The caller frees it. */
static char *damaged(const char *bytes, size_t *n, uint64_t seed)
{
    size_t whole = *n;
    *n = seed % 4 == 0 ? 1 + (size_t)(split_mix(seed) % whole) : whole;
    char *copy = malloc(*n);
    ASSERT(copy != NULL);
    memcpy(copy, bytes, *n);
    for (uint64_t i = 0, r = seed; i <= seed % 3; i++) {
        r = split_mix(r + 1);
        copy[r % *n] = bytes[(r >> 32) % whole];
    }
    return copy;
}

TEST("a damaged request still gives printable words")
{
    for (uint64_t seed = 0; seed < 20000; seed++) {
        const struct sample *s = &samples[split_mix(seed) % SAMPLES];
        size_t n = s->n;
        char *bytes = damaged(s->bytes, &n, seed);
        const struct real_message m = described((uint8_t)s->protocol, s->is_reply, bytes, n);
        free(bytes);
        const char *at = m.words;
        while (*at >= ' ' && *at <= '~')
            at++;
        CHECK(*at == '\0');
    }
}

TEST("a damaged file gives a plan or a message")
{
    static const char file[] = "fencepost 2\nserver c runs sentinel replicas 3 down-after 5s options \"--save ''\"\n"
                               "server db runs postgres with \"s.sql\"\nnode w1 w2 runs \"x\"\nenv A \"b\"\n"
                               "line \"a\" means not holding\nat 1s: partition c w1 | db for 2s\n"
                               "after w1 sends \"x\" #2: delay w1 -> db by 1s\nmay pause w1 up to 3s\nuntil 1m\n"
                               "at end: expect output \"x\" >= 10 * (count w1 prints \"a\" - 1)\nlimit events 9\n"
                               "line \"w\" means write per key by \"x\" by last change\n"
                               "line \"v\" means write token field \"t\" per key field \"a\" \"b\"\n"
                               "writable \"logs\"\nserver p runs patroni ttl 20s synchronous on\n";
    static struct diags diags;
    uint32_t plans = 0;
    for (uint64_t seed = 0; seed < 2000; seed++) {
        size_t n = sizeof file - 1;
        char *text = damaged(file, &n, seed);
        (void)text_is_real(text, n);
        struct real_plan *plan = real_parse(text, n, &diags);
        free(text);
        plans += plan != NULL;
        CHECK((plan == NULL) == (diags.total > 0));
        real_plan_free(plan);
    }
    CHECK(plans > 20 && plans < 1500);
}

TEST("two holders last only if both still hold long after the faults")
{
    static const char file[] = "fencepost 2\nnode a b runs \"x\"\nline \"paid\" means effect\n"
                               "line \"got\" means holding\nat 2s: pause a for 40s\nuntil 2m\n";
    static const struct {
        uint32_t events, end, lasting;
    } cases[] = {{3, 120, 2}, {3, 50, 0}, {4, 120, 0}};
    static struct diags diags;
    static struct real_baseline baseline;
    struct real_event events[] = {{.at = NS_PER_S, .kind = REAL_PRINTS},
                                  {.at = 2 * NS_PER_S, .kind = REAL_FAULT_BEGINS},
                                  {.at = 9 * NS_PER_S, .kind = REAL_PRINTS, .node = 1},
                                  {.at = 43 * NS_PER_S, .kind = REAL_EXITS}};
    struct real_run run = {.events = events, .texts = (char[]){"got"}, .injected = 1, .is_whole = true};
    struct real_plan *plan = real_parse(BYTES(file), &diags);
    struct real_verdict verdict;
    ASSERT(plan != NULL);
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        run.n_events = cases[i].events;
        run.end = cases[i].end * NS_PER_S;
        real_judge(plan, &run, &baseline, &verdict);
        CHECK(verdict.broken == 2 && verdict.tested == 2 && verdict.lasting == cases[i].lasting);
    }
    real_plan_free(plan);
}
