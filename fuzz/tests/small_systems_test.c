/* SPDX-License-Identifier: MIT
 *
 * small_systems_test.c - small_system_text() of small.h: random scenarios that are built as real systems are.
 *
 * Each design is a pattern of scenario text:
 *
 *     {a|b|c}   one of these, drawn anew each time
 *     {?a|b}    a in a careful system, b in a careless one
 *     $X        a value of this system: see choose_values()
 */
#include "fuzz/tests/small.h"

#include "fuzz/schedules/sample.h"
#include "scenarios/src/embedded.h"
#include "scenarios/tests/played.h"
#include "sim/tests/test.h"

#include <stdio.h>
#include <string.h>

#define COUNT(list) (uint32_t)(sizeof(list) / sizeof *(list))

/* --- what programs do ------------------------------------------------------------------------------ */

#define BEGIN "$A:\n  if me != \"w1\": wait $S\n"

#define ADD_ONE                                               \
    "  read db/n as n\n  if n = none: let n = 0\n  work $W\n" \
    "  write db/n n + 1{? if unchanged|}\n  on failure: go on\n"
/* It tells quick work from slow work by its clock. The careless one leaves a short span between the two. */
#define TIMED_WORK                                                                \
    "  let began = $C\n  work $W\n  let ended = $C\n  let took = ended - began\n" \
    "  if not (took < $K or took >= $K{?| + $N}): effect \"confused\" key me\n"
#define NEVER_CONFUSED "rule clear \"work is quick or slow\"\n  always: expect not effect \"confused\"\n"

#define USE_LOCK                                                                                \
    "store db\n" BEGIN "  acquire l{|| within $U}\n{|  keep l\n}"                               \
    "{" ADD_ONE "  release l\n|" TIMED_WORK "  write db/n me\n  release l\n" NEVER_CONFUSED "}" \
    "{||rule in-turn \"w2 gets the lock\"\n  after w2 asks l within $U: expect w2 acquires l\n" \
    "|rule written \"somebody writes\"\n  at end: expect db/n != none\n}"

#define FINISH "  effect \"mail\" key job\n  complete job\n"
#define USE_QUEUE                                                                \
    "  job \"a\"{| \"b\"}\n" BEGIN "  claim q within $D as job\n{|  keep job\n}" \
    "{  work $W\n" FINISH "|" TIMED_WORK FINISH NEVER_CONFUSED "}"               \
    "{||rule mailed \"a mail goes out\"\n  at end: expect effect \"mail\"\n"     \
    "|rule finished \"w1 ends its job\"\n  after w1 effects within $D: expect q finishes w1\n}"

#define LOCK_GATES \
    "{?without lease-check|without lease-check{||| store-token| store-token stop-on-loss| durable-grant}}"
#define QUEUE_GATES "{?|without effect-key{| complete-token| durable-grant}}"

/* --- the designs ----------------------------------------------------------------------------------- */

struct design {
    const char *server; /* for the `may` lines */
    const char *gates;
    const char *text;
};

static const struct design of_library[] = {
    {"postgres", LOCK_GATES, "lock l advisory retry $R\nserver postgres keepalive $L\n" USE_LOCK},
    {"kube-api", LOCK_GATES, "lock l client-go lease $L deadline $H retry $R{? fencing transitions|}\n" USE_LOCK},
    {"consul", LOCK_GATES, "lock l consul ttl $L lock-delay $H retry $R{? index modify-index|}\n" USE_LOCK},
    {"dynamodb", LOCK_GATES, "lock l dynamodb lease $L renew $R retry $R{? fencing counter|}\n" USE_LOCK},
    {"etcd", LOCK_GATES, "lock l etcd ttl $L retry $R{?| recheck off}\n" USE_LOCK},
    {"redis-server", LOCK_GATES, "lock l redis-nx ttl $L retry $R{? fencing counter|{| fencing counter}}\n" USE_LOCK},
    {"r2", LOCK_GATES, "lock l redlock servers r1..r3 ttl $L retry $H patience 10ms\n" USE_LOCK},
    {"lock-server", LOCK_GATES, "lock l lock-server ttl $L retry $R{| permits 2}\n" USE_LOCK},
    {"redis-server", LOCK_GATES, "lock l redis-zset permits {1|2} ttl $L retry $R\n" USE_LOCK},
    {"redis-server", LOCK_GATES, "lock l redisson ttl $L retry $R{| watchdog off}\n" USE_LOCK},
    {"kafka", QUEUE_GATES, "queue q kafka-group partitions 2 ttl $L renew $H max-poll $D retry $H\n" USE_QUEUE},
    {"postgres", LOCK_GATES, "lock l shedlock ttl $L retry $R\n" USE_LOCK},
    {"zk", LOCK_GATES, "lock l zookeeper ttl $L retry $R{?| stop-at lost}\n" USE_LOCK},
    {"redis", QUEUE_GATES, "queue q celery{| acks late} visibility $L restore-every $L retry $H\n" USE_QUEUE},
    {"postgres", QUEUE_GATES, "queue q graphile unlock-after $L sweep-every $L retry $H\n" USE_QUEUE},
    {"postgres", QUEUE_GATES,
     "queue q oban plugin lifeline rescue-after $L rescue-every $L retry $H{? acks checked|}\n" USE_QUEUE},
    {"postgres", QUEUE_GATES, "queue q river rescue-after $L rescue-every $L retry $H\n" USE_QUEUE},
    {"redis", QUEUE_GATES, "queue q sidekiq{| fetch super} renew $H ttl $L recover-every $D retry $L\n" USE_QUEUE},
    {"postgres", QUEUE_GATES, "queue q skip-locked lease $L retry $H\n" USE_QUEUE},
    {"postgres", QUEUE_GATES, "queue q solid-queue renew $L threshold $D retry $L{| pruned retried}\n" USE_QUEUE},
    {"q", QUEUE_GATES, "queue q sqs visibility $L renew $R retry $H{? type fifo|}\n" USE_QUEUE},
};

static const struct design by_hand[] = {
    /* A custom lock. The careless one does not allow for a late answer. */
    {"pg", LOCK_GATES,
     "table leases at pg\n  row main owner none expires 0s term 0\n"
     "lock l custom retry $R\n"
     "  to acquire:\n    let id = unique\n{?    let start = $C\n|}"
     "    update leases/main set owner id expires now + $L term term + 1 where owner = none or expires < now as mine\n"
     "    hold for $L{? - ($C - start)|} token mine.term\n"
     "  to renew:\n{?    let start = $C\n|}    update leases/main set expires now + $L where owner = id\n"
     "    hold for $L{? - ($C - start)|}\n"
     "  to release:\n    update leases/main set owner none where owner = id\n" USE_LOCK},

    /* A lease in a row, with a retry loop. The careless one trusts the client's wall clock. */
    {"pg", "{?|without store-token}",
     "table locks at pg\n  as lock owner holder token term until expires\n  row main holder none term 0 expires 0s\n"
     "store db\n" BEGIN "  repeat{| 12}:\n{?|    let t = wall\n}"
     "    update locks/main set holder me term term + 1 expires {?now|t} + $L\n"
     "      where holder = none or expires < {?now|t}\n      as mine\n      within $H\n"
     "    on ok: break\n    on failure: wait $R\n"
     "  require mine != none\n  work $W\n  write db/n me token mine.term\n"
     "  update locks/main set holder none where holder = me{? and term = mine.term|}\n"},

    /* A lease that a watch waits out. */
    {"pg", "{?|without store-token}",
     "table locks at pg\n  as lock owner holder token term until expires\n  row main holder none term 0 expires 0s\n"
     "store db\n" BEGIN "  repeat 3:\n    wait for some locks where expires <= now\n"
     "    update locks/main set holder me term term + 1 expires now + $L where expires <= now as mine\n"
     "    on ok: break\n    on failure: go on\n"
     "  require mine != none\n  work $W\n  write db/n me token mine.term\n"},

    /* Money moves between two tables. The careless one does not lock the row that it reads. */
    {"pg", "",
     "server pg{| idle $L| lock-wait $L| keepalive $L}\n"
     "table cash at pg\n  row 1 n 10\ntable bank at pg\n  row 1 n 0\n"
     "$A:\n  if me = \"w2\": wait $H\n  if me = \"w3\": wait $L\n"
     "  repeat 3:\n    transaction pg{?{| repeatable}|}:\n      read cash/1{? for update|} as old\n      work $W\n"
     "      update {cash/1|all cash} set n old.n - 1\n      {update bank/1|insert bank/1 n 1 or update} set n n + 1\n"
     "    on ok: break\n    on failure: wait $R\n"
     "rule total \"no money is made or lost\"\n  {always|at end}: expect cash/1.n + bank/1.n = 10\n"},

    /* A job belongs to the transaction that has its row locked. */
    {"pg", "{?|without effect-key}",
     "server pg keepalive $L{| idle $L}\ntable jobs at pg\n  as queue locked done state = \"done\"\n"
     "  row 1 state \"ready\"\n{|  row 2 state \"ready\"\n}" BEGIN "  repeat every $H:\n"
     "    if no jobs where state = \"ready\": break\n    on failure: continue\n    transaction pg:\n"
     "      read first jobs where state = \"ready\" for update skip locked as job\n      on refused: continue\n"
     "      work $W\n      effect \"mail\" key job\n      update job set state \"done\"\n    on failure: go on\n"
     "{|rule soon \"no job waits for long\"\n  always within $U: expect no jobs where state = \"ready\"\n}"},

    /* A line of sessions. */
    {"zk", "{?without stop-on-loss|without stop-on-loss store-token}",
     "server zk keepalive $L\ntable line at zk\nstore db\n" BEGIN "{  open zk ttl $L as s\n  keep s\n|  open zk as s\n}"
     "  insert line/[next] place next of s as mine\n  wait for no line where place < mine.place\n"
     "  work $W\n  write db/n me token mine.place\n  close s\n"
     "{|rule empty \"everybody leaves the line\"\n  always within $U: expect no line\n}"},

    /* Payments that are tried again. The careless one cannot tell a repeat. */
    {"pg", "",
     "table payments at pg\n  row w1 n 0 last none\n  row w2 n 0 last none\n  row w3 n 0 last none\n" BEGIN
     "  repeat 2:\n    let id = unique\n    repeat 4:\n      update payments/[me] set n n + 1 last id\n"
     "        where {?last != id|last != none or n = 0}\n        within $H\n"
     "      on ok, refused: break\n      on failure: wait $R\n    work $W\n"
     "rule once \"nobody pays too often\"\n  {always|at end}: expect no payments where n > 2\n"},

    /* The others take over when the heartbeats of w1 are old. The careless w1 looks first, and writes later. */
    {"pg", "",
     "table roles at pg\n  row main chief \"w1\" seen none changes 0\n"
     "w1:\n  let round = 0\n  repeat every $R:\n    let round = round + 1\n    if round = 4: break\n"
     "    read roles/main as role within $H\n    on failure: continue\n    if role.chief != me: stop\n"
     "    let t = wall\n    update roles/main set chief me seen {now|t}\n{?      where chief = me\n|}"
     "      within $H\n    on failure: go on\n"
     "  update roles/main set seen none\n"
     "$B:\n  repeat 4:\n    wait $H\n    let t = wall\n"
     "    update roles/main set chief me changes changes + 1 where chief = \"w1\" and seen < {now|t} - $L\n"
     "    on ok: break\n    on failure: go on\n"
     "rule replaced \"a chief that was replaced does not come back\"\n"
     "  always: expect roles/main.changes = 0 or roles/main.chief != \"w1\"\n"},

    /* A table of jobs with a reaper. The careless worker finishes whichever attempt runs. */
    {"pg", "",
     "table jobs at pg\n  as queue owner worker token attempt until ends running state = \"busy\" done state = "
     "\"done\"\n"
     "  row 1 state \"ready\" worker none attempt 0 ends 0s\n" BEGIN "  repeat 6:\n"
     "    update first jobs set state \"busy\" worker me attempt attempt + 1 ends now + $L\n"
     "      where state = \"ready\"\n      as job\n    on ok: break\n    on failure: wait $H\n"
     "  require job != none\n  work $W\n"
     "  update job set state \"done\" where state = \"busy\"{? and attempt = job.attempt|}\n"
     "w2.reaper:\n  repeat every $H:\n"
     "    update {first|all} jobs set state \"ready\" worker none where state = \"busy\" and ends < now\n"
     "    on failure: go on\n"},
};

#define MAY_FOR_A_WHILE                                                                 \
    "may {pause $V|pause $X|suspend $V|crash $V|crash $X|cut $V {-|->} $X|cut $X -> $V" \
    "|partition|delay $V - $X|duplicate $V - $X|slow $X|step wall {$V|$X}} up to {$H|$D|$T|$T}\n"
/* Most careless designs break if the first node stands still for longer than a lease. */
#define MAY_STAND_STILL "may {pause|pause|suspend} w1{| w2} up to $T\n"
#define MAY_ELSE                                                                                 \
    "may {cut $V - $X up to $T holding|crash $X up to $L losing everything|drift {$V|$X} up to " \
    "200000ppm|drop|reorder}\n"

/* --- from a pattern to a text ---------------------------------------------------------------------- */

struct maker {
    uint64_t seed, drawn;
    bool careful;
    char value['Z' - 'A' + 1][24];
    char *text;
    size_t n;
};

static uint32_t draw(struct maker *m, uint32_t n) { return sample_below(sample_hash(m->seed, m->drawn++), n); }

/* The `|` or `}` that ends the choice which begins here. */
static const char *choice_end(const char *at)
{
    for (uint32_t open = 0; open > 0 || (*at != '|' && *at != '}'); at++) {
        ASSERT(*at != '\0');
        open += *at == '{';
        open -= *at == '}';
    }
    return at;
}

static const char *last_choice_end(const char *at, uint32_t *n)
{
    for (at = choice_end(at), *n = 1; *at == '|'; at = choice_end(at + 1))
        ++*n;
    return at;
}

/* Returns the last character before the choice that is taken. */
static const char *choose(struct maker *m, const char *brace)
{
    bool by_care = brace[1] == '?';
    const char *at = brace + by_care;
    uint32_t n;
    (void)last_choice_end(at + 1, &n);
    for (uint32_t skip = by_care ? !m->careful : draw(m, n); skip > 0; skip--)
        at = choice_end(at + 1);
    return at;
}

static void say(struct maker *m, const char *at)
{
    for (uint32_t others; *at != '\0'; at++) {
        ASSERT(m->n + sizeof *m->value < SMALL_TEXT_MAX);
        if (*at == '{')
            at = choose(m, at);
        else if (*at == '|')
            at = last_choice_end(at + 1, &others);
        else if (*at == '$')
            m->n += (size_t)snprintf(m->text + m->n, sizeof *m->value, "%s", m->value[*++at - 'A']);
        else if (*at != '}')
            m->text[m->n++] = *at;
    }
    m->text[m->n] = '\0';
}

static void set_text(struct maker *m, char name, const char *text)
{
    (void)snprintf(m->value[name - 'A'], sizeof *m->value, "%s", text);
}

static void set_ms(struct maker *m, char name, uint32_t ms)
{
    (void)snprintf(m->value[name - 'A'], sizeof *m->value, "%ums", (unsigned)ms);
}

/* The times share no beat, so that their borders fall apart. */
static void choose_values(struct maker *m, const struct design *d, bool three)
{
    static const char *const clocks[] = {"monotonic", "monotonic", "boottime", "wall"};
    uint32_t lease = 100 + draw(m, 201);
    set_ms(m, 'L', lease);
    set_ms(m, 'H', lease / 2);
    set_ms(m, 'D', 2 * lease);
    set_ms(m, 'T', 3 * lease + 100);
    set_ms(m, 'U', 5 * lease);                         /* long enough for everything in a calm run */
    set_ms(m, 'W', 3 + draw(m, lease / 4));            /* work */
    set_ms(m, 'R', lease / 5 + draw(m, lease / 5));    /* between two tries */
    set_ms(m, 'S', 1 + draw(m, lease / 2));            /* how much later the others start */
    set_ms(m, 'K', lease / 3 + draw(m, lease));        /* where slow work begins */
    set_ms(m, 'N', 2 + draw(m, 8));                    /* a narrow window */
    set_text(m, 'C', clocks[draw(m, COUNT(clocks))]);  /* the clock that programs read */
    set_text(m, 'A', three ? "w1, w2, w3" : "w1, w2"); /* all nodes */
    set_text(m, 'B', three ? "w2, w3" : "w2");         /* all but the first */
    set_text(m, 'V', draw(m, 3) == 0 ? "w2" : "w1");   /* a victim */
    set_text(m, 'X', d->server);
}

void small_system_text(uint64_t seed, char out[SMALL_TEXT_MAX])
{
    struct maker m = {.seed = seed};
    uint32_t turn = (uint32_t)(seed / 2 % (seed % 2 == 0 ? COUNT(of_library) : COUNT(by_hand)));
    const struct design *d = seed % 2 == 0 ? &of_library[turn] : &by_hand[turn];
    bool three = draw(&m, 4) == 0;
    m.text = out;
    m.careful = draw(&m, 5) < 2;
    choose_values(&m, d, three);
    say(&m, "fencepost 1\nscenario \"A {?careful|careless} system\"\ncase a ");
    say(&m, d->gates);
    say(&m, three ? " holds\nnode w1 w2 w3\n" : " holds\nnode w1 w2\n");
    say(&m, "{|until 2s\n|until 3s\n|until 7s\n}"); /* a request waits 5s for its answer */
    say(&m, d->text);
    say(&m, "{" MAY_STAND_STILL "|" MAY_FOR_A_WHILE "}{||" MAY_FOR_A_WHILE "|" MAY_ELSE "}");
}

/* --- tests ------------------------------------------------------------------------------------------- */

enum { SEEDS = 400 };

static uint32_t texts_with(const char *words)
{
    static char text[SMALL_TEXT_MAX];
    uint32_t n = 0;
    for (uint64_t seed = 0; seed < SEEDS; seed++) {
        small_system_text(seed, text);
        n += strstr(text, words) != NULL;
    }
    return n;
}

TEST("a small system is the same text for the same seed, and holds in a short run without faults")
{
    static char text[SMALL_TEXT_MAX], again[SMALL_TEXT_MAX];
    uint32_t small = 0;
    for (uint64_t seed = 0; seed < SEEDS; seed++) {
        small_system_text(seed, text);
        small_system_text(seed, again);
        CHECK_STR(again, text);
        struct played_case p = played(text, "a", 0);
        if (p.run == NULL || p.run->verdict != VERDICT_HOLDS)
            test_failed(__FILE__, __LINE__, "seed %u does not hold:\n%s", (unsigned)seed, text);
        small += p.run != NULL && p.run->events >= 20 && p.run->events <= 200;
        played_free(&p);
    }
    CHECK(small >= SEEDS * 9 / 10);
}

TEST("small systems have each part of real ones, each lock and queue of the library, and each kind of fault")
{
    static const char *const parts[] = {
        "\ntable ",     "transaction ", "repeatable",    "for update", "open zk ttl", "open zk as",    " custom ",
        "repeat every", ": wait ",      "wait for",      "keep l",     "keep job",    "keep s",        "= monotonic",
        "= wall",       "< now",        "unique",        "[next]",     "  always:",   "always within", "  after ",
        "  at end:",    "\nuntil ",     "node w1 w2 w3", "may pause",  "may suspend", "may crash",     "may partition",
        "may cut",      "may delay",    "may duplicate", "may slow",   "may step",    "may drift",     "may drop",
        "may reorder",  " holding",     " losing "};
    char words[64];
    for (uint32_t i = 0; i < COUNT(parts); i++)
        if (texts_with(parts[i]) == 0)
            test_failed(__FILE__, __LINE__, "no text has '%s'", parts[i]);
    for (uint32_t i = 0; i < protocol_files_n; i++) {
        (void)snprintf(words, sizeof words, " %c %s ", strstr(protocol_files[i].text, "to claim:") ? 'q' : 'l',
                       protocol_files[i].name);
        if (texts_with(words) == 0 && strstr(protocol_files[i].text, "\n  server ") == NULL)
            test_failed(__FILE__, __LINE__, "no text uses %s", protocol_files[i].name);
    }
}
