/* SPDX-License-Identifier: MIT
 *
 * operations_test.c - the traffic of traffic.txt gives its operations, wherever it is cut; and what SQL text can hide.
 */
#include "scenarios/src/real/operations.h"

#include "scenarios/src/files/files.h"
#include "sim/tests/test.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { BYTES_MAX = 1 << 14, WRITES_MAX = 64, CONNECTIONS_MAX = 32 };

static struct recording {
    unsigned char bytes[BYTES_MAX];
    size_t ends[WRITES_MAX];
    bool is_reply[WRITES_MAX];
    uint32_t n_writes;
    enum real_protocol protocol;
    char expected[BYTES_MAX];
} recordings[CONNECTIONS_MAX];

static int hex_digit(char c) { return is_digit(c) ? c - '0' : c - 'a' + 10; }

static void add_write(struct recording *r, const char *line)
{
    size_t n = r->n_writes == 0 ? 0 : r->ends[r->n_writes - 1];
    for (const char *at = line + 2; *at != '\0'; at += *at == '\\' ? 3 : 1) {
        ASSERT(n < BYTES_MAX && r->n_writes < WRITES_MAX);
        r->bytes[n++] = (unsigned char)(*at == '\\' ? 16 * hex_digit(at[1]) + hex_digit(at[2]) : *at);
    }
    r->is_reply[r->n_writes] = line[0] == '<';
    r->ends[r->n_writes++] = n;
}

static uint32_t read_recordings(void)
{
    char *text;
    size_t size;
    int error;
    uint32_t n = 0;
    ASSERT(file_read("scenarios/tests/real/traffic.txt", &text, &size, &error) == FILE_OK);
    memset(recordings, 0, sizeof recordings);
    for (char *line = text, *end; (end = memchr(line, '\n', size - (size_t)(line - text))) != NULL; line = end + 1) {
        *end = '\0';
        struct recording *r = &recordings[n == 0 ? 0 : n - 1];
        ASSERT(n < CONNECTIONS_MAX);
        if (line[0] == 'r' || line[0] == 'p')
            recordings[n++].protocol = line[0] == 'r' ? PROTOCOL_REDIS : PROTOCOL_POSTGRES;
        else if (line[0] == '<' || line[0] == '>')
            add_write(r, line);
        else if (line[0] == '=')
            (void)snprintf(r->expected + strlen(r->expected), BYTES_MAX - strlen(r->expected), "%s\n", line);
    }
    free(text);
    return n;
}

/* A run with this one connection. With a seed, its writes are cut into pieces of up to 1, 8 or 64 bytes. */
static struct real_run *run_of(const struct recording *r, uint64_t seed)
{
    const size_t size = r->ends[r->n_writes - 1], longest = (size_t)1 << (seed % 3 * 3);
    struct real_run *run = calloc(1, sizeof *run);
    ASSERT(run != NULL && size > 0);
    run->events = calloc(size, sizeof *run->events);
    run->texts = calloc(1, 1);
    run->traffic = malloc(size * (1 + sizeof(struct real_piece)));
    ASSERT(run->events != NULL && run->texts != NULL && run->traffic != NULL);
    for (size_t at = 0, i = 0; at < size; i += at == r->ends[i]) {
        const size_t cut = seed == 0 ? size : 1 + (size_t)(split_mix(seed * BYTES_MAX + at) % longest);
        const struct real_piece piece = {++run->n_events, (uint32_t)(cut < r->ends[i] - at ? cut : r->ends[i] - at)};
        run->events[piece.event - 1] = (struct real_event){.at = (ns)i,
                                                           .kind = REAL_SENDS,
                                                           .node = r->is_reply[i],
                                                           .number = 1,
                                                           .arrived = piece.event,
                                                           .protocol = (uint8_t)r->protocol,
                                                           .is_reply = r->is_reply[i]};
        memcpy(run->traffic + run->n_traffic_bytes, &piece, sizeof piece);
        memcpy(run->traffic + run->n_traffic_bytes + sizeof piece, r->bytes + at, piece.size);
        run->n_traffic_bytes += (uint32_t)sizeof piece + piece.size;
        at += piece.size;
    }
    static const struct real_plan plan = {.n_nodes = 2, .servers = 2, .node = {[1] = {.is_server = true}}};
    CHECK(real_read_operations(&plan, run));
    return run;
}

static bool gives_its_operations(const struct recording *r, uint64_t seed)
{
    static const char *const changes[] = {"none", "no-bytes", "unknown", "tried", "unguarded", "made"};
    static const char *const commits[] = {"done", "unknown", "never"};
    static char text[BYTES_MAX];
    struct real_run *run = run_of(r, seed);
    size_t n = 0;
    text[0] = '\0';
    for (const struct real_operation *o = run->operations; o < run->operations + run->n_operations && n < BYTES_MAX;
         o++)
        n += (size_t)snprintf(text + n, BYTES_MAX - n, "= %s %s: %s =>%s%s\n", changes[o->change], commits[o->commit],
                              o->text, o->answer[0] == '\0' ? "" : " ", o->answer);
    real_run_free(run);
    if (strcmp(text, r->expected) != 0)
        printf("connection %d, seed %d, gives:\n%s", (int)(r - recordings) + 1, (int)seed, text);
    return strcmp(text, r->expected) == 0;
}

TEST("recorded traffic gives its requests, with their answers and commits")
{
    const uint32_t n = read_recordings();
    CHECK(n >= 20);
    for (uint32_t i = 0; i < n; i++)
        CHECK(gives_its_operations(&recordings[i], 0));
}

TEST("traffic that is cut at random bytes gives the same requests and answers")
{
    const uint32_t n = read_recordings();
    bool are_same = true;
    for (uint64_t seed = 1; seed <= 30 && are_same; seed++)
        for (uint32_t i = 0; i < n; i++)
            are_same &= gives_its_operations(&recordings[i], seed);
    CHECK(are_same);
}

TEST("damaged or unfinished traffic gives operations that end after they begin")
{
    static struct recording damaged;
    const uint32_t n = read_recordings();
    ASSERT(n > 0);
    for (uint64_t seed = 0; seed < 3000; seed++) {
        damaged = recordings[seed % n];
        ASSERT(damaged.n_writes > 0);
        damaged.n_writes -= seed % 5 == 0 ? (uint32_t)(split_mix(seed) % damaged.n_writes) : 0;
        const size_t size = damaged.ends[damaged.n_writes - 1];
        ASSERT(size > 0);
        for (uint64_t i = 0, r = seed; i <= seed % 4; i++) {
            r = split_mix(r + 1);
            damaged.bytes[r % size] = damaged.bytes[(r >> 32) % size];
        }
        struct real_run *run = run_of(&damaged, 0);
        for (const struct real_operation *o = run->operations; o < run->operations + run->n_operations; o++)
            CHECK(o->from <= o->to && strlen(o->text) < REAL_TEXT_BYTES);
        real_run_free(run);
    }
}

TEST("each write on an encrypted connection may have changed data")
{
    static const struct recording r = {.protocol = PROTOCOL_POSTGRES,
                                       .bytes = "\0\0\0\x08\x04\xd2\x16\x2fS\x16\3\1\0\x17\3\3\0",
                                       .ends = {8, 9, 13, 17},
                                       .is_reply = {false, true, false, true},
                                       .n_writes = 4};
    struct real_run *run = run_of(&r, 0);
    CHECK(run->n_operations == 2 && run->operations[1].change == CHANGE_TRIED && run->operations[1].to == 4);
    real_run_free(run);
}

TEST("a script has the name that Redis gives it, also where its padding needs another block")
{
    static const char *const samples[][2] = {
        {"", "da39a3ee5e6b4b0d3255bfef95601890afd80709"},
        {"abc", "a9993e364706816aba3e25717850c26c9cd0d89d"},
        {"abcdbcdecdefdefgefghfghighijhijkijkljklmklmnlmnomnopnopq", "84983e441c3bd26ebaae4aa1f95129e5e54670f1"}};
    for (size_t i = 0; i < sizeof samples / sizeof *samples; i++) {
        char hash[SHA1_DIGITS + 1];
        sha1_text((const unsigned char *)samples[i][0], strlen(samples[i][0]), hash);
        CHECK(strcmp(hash, samples[i][1]) == 0);
    }
}

TEST("a statement changes nothing only if its text shows that")
{
    static const struct {
        const char *sql;
        enum change change;
    } samples[] = {{"SELECT max(t) FROM j WHERE e < now() AND id IN (1) FOR NO KEY UPDATE", CHANGE_NONE},
                   {"/* f(1) /* nested */ */ SELECT 'g(2)', $a$ h(3); $a$, E'\\' i(4)' -- j(5)", CHANGE_NONE},
                   {"WITH w(a) AS (SELECT 1) SELECT pg_catalog.count(*) FROM w", CHANGE_NONE},
                   {"select queue.finish(7)", CHANGE_UNKNOWN},
                   {"SELECT 1, \"Finish\" (7)", CHANGE_UNKNOWN},
                   {"SELECT '\\', finish(7)", CHANGE_UNKNOWN},
                   {"SELECT 1 -- it's\n WHERE finish(7)", CHANGE_UNKNOWN},
                   {"SELECT * INTO copy FROM j", CHANGE_UNKNOWN},
                   {"COMMIT PREPARED 'x'", CHANGE_UNKNOWN},
                   {"EXECUTE finish", CHANGE_UNKNOWN},
                   {"WITH u AS (UPDATE j SET a = 1 RETURNING a) SELECT * FROM u", CHANGE_UNKNOWN},
                   {"SELECT count(*) AS update FROM j", CHANGE_NONE},
                   {"PREPARE p AS UPDATE j SET a = 1", CHANGE_NONE},
                   {"COPY (SELECT a FROM j) TO STDOUT", CHANGE_NONE},
                   {"COPY (DELETE FROM j RETURNING a) TO STDOUT", CHANGE_UNKNOWN},
                   {"COPY j TO '/srv/j'", CHANGE_UNKNOWN},
                   {"COPY j FROM STDIN", CHANGE_TRIED},
                   {"WITH w AS (SELECT 1) DELETE FROM j", CHANGE_TRIED},
                   {"CALL finish(7)", CHANGE_TRIED}};
    for (size_t i = 0; i < sizeof samples / sizeof *samples; i++) {
        struct sql_statement s;
        size_t at = 0;
        CHECK(sql_next_statement(samples[i].sql, strlen(samples[i].sql), &at, &s));
        CHECK_EQ(s.change, samples[i].change);
        CHECK_EQ(at, strlen(samples[i].sql));
    }
}
