/* SPDX-License-Identifier: MIT
 *
 * server_words.h - recognises the options of a `server` line from tokens alone, for code that runs before the compiler
 * has any symbols. declarations/server.c and replica_options.c parse their values.
 */
#ifndef FENCEPOST_LANGUAGE_SERVER_WORDS_H
#define FENCEPOST_LANGUAGE_SERVER_WORDS_H

#include "scenarios/src/language/syntax/lexer.h"

/* The order is that of server_option_words. The options from OPTION_REPLICAS on need a server with replicas. */
enum server_option {
    OPTION_KEEPALIVE,
    OPTION_PROBE,
    OPTION_IDLE,
    OPTION_LOCK_WAIT,
    OPTION_ORDERED,
    OPTION_REPLICAS,
    OPTION_ASYNC,
    OPTION_SYNC,
    OPTION_QUORUM,
    OPTION_FALLBACK,
    OPTION_NEEDS,
    OPTION_READS,
    OPTION_LAG,
    OPTION_RESTART,
    OPTION_DNS,
    OPTION_STICKY,
    OPTION_DISKLESS,
    SERVER_OPTIONS
};
extern const char *const server_option_words[SERVER_OPTIONS];

enum server_option server_option_at(const struct token *t); /* SERVER_OPTIONS: t is not an option */
const struct token *server_option_end(const struct token *t);
/* Whether `replicas N` begins at t, which is not the first token of the file. */
bool says_replicas(const struct source *src, const struct token *t);
bool source_has_replicas(const struct source *src);

#endif
