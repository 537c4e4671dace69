/* SPDX-License-Identifier: MIT
 *
 * replica_options.c - parses the options of a replicated server, such as `sync 1`, `lag 5ms` and `reads late`, into its
 * `struct replica_set` (model/plan/replica_plan.h).
 *
 * Both a protocol and its user may give an option, each at most once. The protocol's tokens have `origin != 0` and come
 * first, so the user's value overrides the protocol's.
 */
#include "scenarios/src/language/declarations/declarations.h"

static bool is_waiting(enum server_option option) { return option >= OPTION_ASYNC && option <= OPTION_QUORUM; }

void note_server_option(struct compile *c, struct server_line *l)
{
    enum server_option option = server_option_at(c->t);
    if (option == SERVER_OPTIONS)
        return;
    const struct token **said = &l->said[is_waiting(option) ? OPTION_SYNC : option];
    bool again = *said != NULL && ((*said)->origin == 0) == (c->t->origin == 0);
    if (again && !token_is(*said, c->t->text))
        complain(c, c->t, "a write waits in one way; keep '%s' or '%s'", (*said)->text, c->t->text);
    else if (again)
        complain(c, c->t, "'%s' appears twice; remove one", c->t->text);
    *said = c->t;
}

/* Takes the number of standbys behind `word`, which must be from 1 to replicas - 1. */
static uint8_t take_standbys(struct compile *c, const char *word, uint32_t replicas, const char *expected)
{
    const struct token *at = c->t;
    int64_t n = take_count(c, INT64_MIN, INT64_MAX, expected);
    if (n < 1)
        complain(c, at, "'%s' needs at least 1 standby; %s", word,
                 strcmp(word, "sync") == 0 ? "to wait for none, write 'async'" : "to need none, remove it");
    else if (replicas == 1)
        complain(c, at, "this server has no standby; remove '%s', or raise 'replicas', which counts the primary", word);
    else if (n >= replicas)
        complain(c, at,
                 "this server has only %u standby%s; write '%s %u', or raise 'replicas', which counts the primary",
                 replicas - 1, replicas == 2 ? "" : "s", word, replicas - 1);
    return c->bad ? 1 : (uint8_t)n;
}

bool take_sync(struct compile *c, uint32_t replicas, uint8_t *sync)
{
    if (take_word(c, "async"))
        *sync = 0;
    else if (take_word(c, "quorum"))
        *sync = SYNC_QUORUM;
    else if (!take_word(c, "sync"))
        return false;
    else if (peek_literal(c) == NULL && take_word(c, "all"))
        *sync = SYNC_ALL;
    else
        *sync = take_standbys(c, "sync", replicas, "a number of standbys or 'all', as in sync 1");
    return true;
}

static void take_needs(struct compile *c, struct replica_set *set)
{
    set->needs = take_standbys(c, "needs", set->n, "a number of standbys, as in needs 1 within 10s");
    if (!take_word(c, "within"))
        complain_expected(c, "'within' and a duration, as in needs 1 within 10s");
    set->needs_within = take_duration(c, 1);
}

static void take_reads(struct compile *c, struct replica_set *set)
{
    static const char *const words[] = {"early", "checked", "late"};
    if (take_word(c, "early"))
        set->reads = READS_EARLY;
    else if (take_word(c, "checked"))
        set->reads = READS_CHECKED;
    else if (take_word(c, "late"))
        set->reads = READS_LATE;
    else if (c->t->kind == T_WORD)
        complain_unknown(c, c->t, "word after 'reads'", words, 3);
    else
        complain_expected(c, "'early', 'checked' or 'late'");
}

void take_replica_option(struct compile *c, struct replica_set *set)
{
    const struct token *word = c->t;
    enum server_option option = server_option_at(word);
    if (set == NULL && option == OPTION_REPLICAS) {
        c->t++;
        complain_expected(c, "the number of replicas, as in replicas 3");
    } else if (set == NULL) {
        complain(c, word, "'%s' is about replicas; add their number, as in 'replicas 2'", word->text);
    }
    if (c->bad || set == NULL || take_sync(c, set->n, &set->sync))
        return;
    c->t++;
    switch (option) {
    case OPTION_REPLICAS: take_count(c, 1, REPLICAS_MAX, "the number of replicas"); break;
    case OPTION_FALLBACK: set->fallback = take_duration(c, 1); break;
    case OPTION_NEEDS: take_needs(c, set); break;
    case OPTION_READS: take_reads(c, set); break;
    case OPTION_LAG: set->lag = take_duration(c, 0); break;
    case OPTION_DNS: set->dns = take_duration(c, 0); break;
    case OPTION_STICKY: set->sticky = 1; break;
    case OPTION_DISKLESS: set->diskless = 1; break;
    default:
        ASSERT(option == OPTION_RESTART);
        need_word(c, "standby");
        set->restart_standby = 1;
    }
}

/* `fallback` is an error with `async`. But if the user chose `async`, a protocol's `fallback` is just dropped. */
void check_replica_options(struct compile *c, struct replica_set *set, const struct server_line *l)
{
    const struct token *fallback = l->said[OPTION_FALLBACK], *waits = l->said[OPTION_SYNC];
    if (fallback == NULL || set->sync != 0)
        return;
    if (fallback->origin != 0 && waits != NULL && waits->origin == 0)
        set->fallback = 0;
    else
        complain(c, fallback, "with 'async' no write waits, so 'fallback' does nothing; write 'sync 1', or remove it");
}
