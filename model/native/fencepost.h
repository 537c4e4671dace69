/* SPDX-License-Identifier: MIT
 *
 * fencepost.h - runs your own node, in C or C++, inside the simulator.
 *
 *     cc my_node.c $(pkg-config --cflags --libs fencepost) -o my-sim
 *     ./my-sim fuzz cluster.fence
 *
 * You define fencepost_setup(). The library supplies main(), with the commands of `fencepost`.
 *
 *  1. All nodes share one process. Keep the state of a node behind the pointer that `start` returns. A global
 *     or static variable outlives a simulated crash, so it can hide a bug, and nothing may notice that.
 *  2. Use no real clock, file, socket, thread or random number. fencepost_log() prints into the trace. printf() goes
 *     to standard error, and repeats, because a command plays a run several times.
 *  3. A callback takes no time. What it asks for happens afterwards, in the order of its calls, and a fault can come
 *     between any two of them. So its clocks stand still, also after fencepost_disk_sync(). To see how long a sync
 *     took, use fencepost_disk_sync_async(), and read the clock in `synced`.
 *
 * Limits, beside those at each call, and the scenario's line that raises them:
 *
 *     64 nodes
 *     100,000 calls in one callback, and 100,000 callbacks of one node while no time passes; more are a finding
 *     1 s of CPU in one callback, or 2 s of waiting; more are a finding. Set FENCEPOST_CALLBACK_SECONDS
 *     128 messages that wait for a node; more are lost, and the trace says so        limit mailbox N
 *     64 MiB of calls, messages and writes in one run; the run then stops            limit journal N
 *     1,000,000 events in one run; it then stops. A search stops long runs earlier   limit events N
 *     512 decided indexes; the run then stops                                        limit decisions N
 *     32 remembered terms; a leader in an older one is reported as not judged
 *
 * Times are nanoseconds. Nodes count from 0. Bytes that you pass are copied. Bytes that you get are aligned for any
 * type, and valid until the callback returns. Later versions only add functions, and members at the end of the struct.
 */
#ifndef FENCEPOST_H
#define FENCEPOST_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#ifdef __cplusplus
extern "C" {
#endif

#define FENCEPOST_API_VERSION 2
#define FENCEPOST_MS INT64_C(1000000)

/* --- setup ------------------------------------------------------------------------------------------- */

struct fencepost_request;

/* The library owns this struct, and fills it with zeros. Only `start` and `stop` are always needed. */
struct fencepost_node {
    /* At first, and after each crash. `disk` has what survived, or is NULL. Returns the state of the node. */
    void *(*start)(int me, int nodes, const void *disk, size_t size);
    /* Frees the state, at a crash and at the end of a run. Here the calls below have no effect. */
    void (*stop)(void *state);
    void (*message)(void *state, int from, int kind, const void *bytes, size_t size);
    void (*timer)(void *state, int timer);
    void (*synced)(void *state);  /* once for each fencepost_disk_sync_async(), in their order */
    void (*resumed)(void *state); /* optional: the steps after a fencepost_yield() have ended */
    /* True: an old leader may overlap with one of a higher term, as in Raft. False: two leaders are a failure. */
    bool has_terms;
    void (*request)(void *state, const struct fencepost_request *request); /* for `served by` */
};

/* You define this. It is called once, and only it may call the fencepost_declare functions. */
void fencepost_setup(struct fencepost_node *node);

/* Names have up to 40 small letters, digits, '-' and '_'. A kind of message is a number from 0 to 63. */
void fencepost_declare_message(int kind, const char *name);
/* Traces show this signed integer of 1, 2, 4 or 8 bytes with each such message. A kind has up to 4 fields. */
void fencepost_declare_field(int kind, const char *name, size_t offset, size_t size);
/* For fencepost_show(). Up to 32. */
void fencepost_declare_variable(const char *name);
/* A timeout or a lease of your protocol, which tells the fuzzer how long its faults should be. For a fixed one, pass
 * the same time twice. Declare 1 to 8, with `most` from 1 ms to 24 h. */
void fencepost_declare_timeout(int64_t least, int64_t most);

/* --- network, time and disk -------------------------------------------------------------------------- */

/* A datagram of up to 1 MiB. It may be lost, late or duplicated. Set all of its bytes, also any padding. */
void fencepost_send(int to, int kind, const void *bytes, size_t size);

/* Timers are numbered from 0 to 31, run on the monotonic clock, and fire once. Setting one again replaces it.
 * An overdue timer comes before the messages that arrived after it was due. After a pause, the fuzzer also puts
 * all timers first, or all messages. */
void fencepost_set_timer(int timer, int64_t after);
void fencepost_cancel_timer(int timer);

/* A crash ends only the process, so these go on. A real reboot would reset the first two: do not store their times. */
int64_t fencepost_monotonic(void); /* it stops while the machine is suspended */
int64_t fencepost_boottime(void);  /* it does not */
int64_t fencepost_wall(void);      /* it can step forward and back. All three can drift */

/* A time from a range that fencepost_declare_timeout() got. The fuzzer varies it. */
int64_t fencepost_random_time(int64_t least, int64_t most);
/* For ids: it differs between nodes, calls and restarts. The fuzzer does not vary it. */
uint64_t fencepost_random(void);

/* The disk is one file of up to 16 MiB. A crash loses the writes that no finished sync has covered.
 * With `may also crash keeping unsynced`, they can survive, as after kill -9, and are then still not synced. Or,
 * as after
 * a power cut, each sector of 512 bytes has either its latest bytes or its synced ones, and the file keeps its
 * length. */
void fencepost_disk_write(size_t offset, const void *bytes, size_t size);
void fencepost_disk_sync(void);       /* like fsync(): what you ask for next waits for it */
void fencepost_disk_sync_async(void); /* the node goes on, and gets `synced` later */

/* A failure point, as in `if (fencepost_fails("alloc")) return NULL;`. It is false, unless a fault hits this call. */
bool fencepost_fails(const char *name);

/* --- what the rules judge ---------------------------------------------------------------------------- */

/* The node leads until it resigns or crashes. Without `has_terms`, pass 0. */
void fencepost_lead(int64_t term);
/* The same under a lease: it also ends after this time on the boottime clock, even in a paused node. */
void fencepost_lead_for(int64_t term, int64_t lease);
void fencepost_resign(void);
/* The rule `agreement` breaks if two decisions for one index differ. */
void fencepost_decide(int64_t index, int64_t value);

/* --- serving a lock or a store ----------------------------------------------------------------------- */

#define FENCEPOST_NONE INT64_MIN
enum { FENCEPOST_READ = 1, FENCEPOST_WRITE, FENCEPOST_FENCE, FENCEPOST_ACQUIRE, FENCEPOST_RENEW, FENCEPOST_RELEASE };
enum { FENCEPOST_REFUSED = 1, FENCEPOST_STALE_TOKEN, FENCEPOST_CONFLICT, FENCEPOST_NOT_HOLDER };

/* You may send it, or write it to the disk: it has no pointers and no padding, and its size never changes. A
 * member that
 * does not apply is FENCEPOST_NONE. Clients, stores, the keys of a store, and locks each count from 0. */
struct fencepost_request {
    int64_t id;     /* it grows from 1. Without a reply, the client sends the same id to the next server */
    int64_t client; /* it keeps this number after a restart. Beside renewals, it waits for one request at a time */
    int64_t kind;
    int64_t store, key;  /* a fence has no key: it raises the store's highest token, and writes nothing */
    int64_t value;       /* of a write. A delete writes FENCEPOST_NONE */
    int64_t if_version;  /* refuse the write with FENCEPOST_CONFLICT, unless its key has this version */
    int64_t lock, token; /* the lock that it is for, or that its token is from. Compare only tokens of one lock */
    int64_t ttl;         /* of a lease. The client counts it from when it first sent this id */
    char name[48];       /* of the key, or else of the store or lock, as in "db/x". A longer one is cut */
    int64_t reserved[4]; /* zero */
};

/* The request has taken effect, once and for good. Any node may say so, in any callback, and again for a retry.
 *
 *     read       `value` is that of the key, or FENCEPOST_NONE. `version` is that of its last write, or 0
 *     write      `version` is greater than that of each earlier write of this key, as an index in a log is
 *     acquire    `value` is the token, from 0 to 2^62 - 1. With `token none`, FENCEPOST_NONE stands for `id`
 *
 * Pass 0 for the rest. A store may pass 0 for all versions, but then it cannot serve `if unchanged`. */
void fencepost_answer(int64_t id, int64_t value, int64_t version);
/* No copy of this request has taken effect, or ever will. If you cannot know that, do not reply. Refuse an acquire
 * while the lock is taken: the client then asks again, with a new id. */
void fencepost_refuse(int64_t id, int error);
void fencepost_redirect(int64_t id, int node); /* the client asks that node, now and from now on */

/* --- the scenario and its reader --------------------------------------------------------------------- */

/* Ends the scenario's step `native as NAME` with this value, so that its next steps can write to a fenced store. The
 * node waits until the scenario's loop comes back to `native`. */
void fencepost_yield(int64_t value);
/* The number or duration in the scenario's variable my.NAME. If it holds none, returns `otherwise`. */
int64_t fencepost_get(const char *name, int64_t otherwise);
/* Sets my.NAME. Explanations show these variables, and they guide the fuzzer: show terms, roles and indexes. */
void fencepost_show(const char *name, int64_t value);
/* Adds a line to the trace. It is cut at 255 bytes. */
#ifdef __GNUC__
__attribute__((format(printf, 1, 2)))
#endif
void fencepost_log(const char *format, ...);

#ifdef __cplusplus
}
#endif
#endif
