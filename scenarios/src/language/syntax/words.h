/* SPDX-License-Identifier: MIT
 *
 * words.h - the table of words: every word of the language, once.
 *
 * From these lists come the dispatch of the parser (the handler), what it suggests, `fencepost list`
 * and the reference. Verbs, gates, invariants and errors stand in model/plan/words.h and join the table
 * in words.c. A word with handler NULL and built 0 is known, and refused as "not in this version yet".
 *
 * X(name, group, built, handler, syntax, sentence, example)
 */
#ifndef FENCEPOST_LANGUAGE_WORDS_H
#define FENCEPOST_LANGUAGE_WORDS_H

/* clang-format off */

/* The first word of a line of its own. */
#define TOP_WORDS(X)                                                                                                   \
    X("fencepost", WORDS_DECLARATIONS, 1, top_header, "fencepost VERSION",                                             \
      "gives the version of the language; it must be the first statement", "fencepost 2")                              \
    X("scenario", WORDS_DECLARATIONS, 1, top_header, "scenario \"TITLE\"",                                             \
      "gives the title; indent `source`, `lesson`, `decided-by` and `reach` below it",                                 \
      "scenario \"A paused leader overwrites its successor\"")                                                         \
    X("case", WORDS_DECLARATIONS, 1, top_case,                                                                         \
      "case NAME [with SAFEGUARD | all | OPTION VALUE ...] [without SAFEGUARD ... | all] "                             \
      "[holds | violates RULE [by NODE] [at T1..T2] [and ...] [until mended]]",                                        \
      "names one run and predicts its result, by default `holds`; with `until mended` (for lessons), the case also "   \
      "passes once it is fixed", "case fenced with store-token")                                                       \
    X("safeguard", WORDS_DECLARATIONS, 1, top_header, "safeguard NAME \"TEXT\"",                                       \
      "declares a safeguard, off by default; lines marked `[NAME]` count only with it, `[-NAME]` only without it",     \
      "safeguard read-again \"the worker reads the price again before it prints\"")                                    \
    X("gate", WORDS_DECLARATIONS, 1, top_header, "gate NAME \"TEXT\"", "is another spelling of `safeguard`",           \
      "gate read-again \"the worker reads the price again before it prints\"")                                         \
    X("param", WORDS_DECLARATIONS, 1, top_param, "param NAME = VALUE",                                                 \
      "names a number, duration or text that `--set NAME=VALUE` can change", "param ttl = 10s")                        \
    X("until", WORDS_DECLARATIONS, 1, top_until, "until TIME [exactly]",                                               \
      "ends the run by this time, but random lines and some searches add time to recover; with `exactly`, background " \
      "threads alone keep the run going until then", \
      "until 5m")                                                                                                      \
    X("start", WORDS_DECLARATIONS, 1, top_start, "start NODE at TIME",                                                 \
      "lets the programs of a node begin later than at 0s; this is no fault", "start w2 at 5s")                        \
    X("ignore", WORDS_EXPECTATIONS, 1, compile_ignore,                                                                 \
      "ignore STORE[/KEY] | TABLE[/KEY][.COLUMN] | QUEUE | my.NAME | effect \"NAME\" | rule NAME",                     \
      "leaves a place out when results are compared, such as a log; or accepts that a built-in rule breaks",           \
      "ignore ledger")                                                                                                 \
    X("limit", WORDS_DECLARATIONS, 1, top_limit, "limit NAME COUNT", "changes a limit on the size of a run",           \
      "limit messages 500")                                                                                            \
    X("seed", WORDS_FAULTS, 1, compile_seed, "seed N",                                                                 \
      "chooses the random faults, and draws each range; `--seed N` replaces it", "seed 7")                             \
    X("every", WORDS_FAULTS, 1, compile_every, "every D[..D]: FAULT",                                                  \
      "repeats a fault up to `until`; its victim can be `whoever leads`, `whoever holds LOCK` or `one of GROUP`",      \
      "every 20s..40s: pause whoever holds leader for 1s..15s\nuntil 1h")                                              \
    X("net", WORDS_DECLARATIONS, 1, top_net, "net [A -> B | A - B] delay D[..D] [datagram | stream] | loss P%",        \
      "sets how long messages take, or how many are lost, on all links or on one",                                     \
      "net w1 -> ledger delay 80ms..120ms datagram\nnet loss 5%")                                                      \
    X("unique", WORDS_DECLARATIONS, 1, top_unique, "unique rising | falling",                                          \
      "puts the values of `unique` into this order; `check` tries both if a program orders them", "unique falling")    \
    X("sync", WORDS_DECLARATIONS, 1, top_sync, "sync DURATION", "sets how long a write to disk takes", "sync 5ms")     \
    X("node", WORDS_DECLARATIONS, 1, top_node,                                                                         \
      "node NAME... [wall +D] [drift +Nppm] [identity \"TEXT\"] [restart after D]",                                    \
      "declares machines that can run a program; with `restart`, an unhandled error starts it again, as a pod does",   \
      "node w8 wall +3s drift +200ppm identity \"host-7\"")                                                            \
    X("lock", WORDS_DECLARATIONS, 1, top_lock,                                                                         \
      "lock NAME central | redis | quorum voters N, ttl D [margin D] [service-margin D] [lock-delay D] [renew D] "     \
      "[at NODE] [token none] [permits N] [reentrant] [keys NAME...]",                                                 \
      "declares a lock service; with `token none` it gives no fencing token, and with `permits` it is a semaphore",    \
      "lock backup central ttl 10s")                                                                                   \
    X("store", WORDS_DECLARATIONS, 1, top_store,                                                                       \
      "store NAME [at NODE] [marks per key] [forgets requests] [no conditional writes] [guarded by LOCK] "             \
      "[KEY VALUE]... [= VALUE]",                                                                                      \
      "declares a key-value store; NAME/KEY is a key, and NAME alone a single value. Both may have a first value",     \
      "store archive at w2")                                                                                           \
    X("group", WORDS_DECLARATIONS, 1, top_group, "group NAME = NAME...",                                               \
      "gives one name to several nodes or services", "group east = w1 leader.1 leader.2")                              \
    X("may", WORDS_MAY, 1, top_may, "may FAULT ...", "lets a search try this fault; `run` ignores it",                 \
      "may pause w1 w2 up to 30s")                                                                                     \
    X("at", WORDS_FAULTS, 1, top_at, "at TIME: FAULT, at TIME: expect ..., at end: expect ...",                        \
      "applies a fault or checks an expectation at a simulated time", "at 5s: pause w1 for 12s")                       \
    X("before", WORDS_FAULTS, 1, top_before, "before ACTOR VERB [OBJECT] [#N]: FAULT",                                 \
      "applies a fault just before the actor acts, after its own checks have passed",                                  \
      "before w1 writes ledger: pause w1 for 12s")                                                                     \
    X("after", WORDS_FAULTS, 1, top_after, "after ACTOR VERB [OBJECT] [#N]: FAULT | expect ...",                       \
      "applies a fault or checks an expectation just after an event",                                                  \
      "after w1 acquires leader: pause w1 for 12s")                                                                    \
    X("within", WORDS_EXPECTATIONS, 1, top_within, "within D: expect ...",                                             \
      "expects something within this time of the expectation above",                                                   \
      "at 5s: expect w1 holds leader\nwithin 20s: expect w2 acquires leader")                                          \
    X("always", WORDS_EXPECTATIONS, 1, top_always, "always: expect EXPR [never decreases [between restarts]]",         \
      "expects something after every event, also of NODE.my.NAME and NODE is up; searches judge it too",               \
      "always: expect ledger/x != 3\n"                                                                                 \
      "always: expect not (w1 believes leader and w2 believes leader)   # `holds` is the service's view")              \
    X("sometimes", WORDS_EXPECTATIONS, 1, compile_sometimes, "sometimes: expect CONDITION",                            \
      "says that some run of `fuzz` must make this true, so that a quiet search has tested something",                 \
      "sometimes: expect w2 acquires leader")                                                                          \
    X("rule", WORDS_EXPECTATIONS, 1, compile_rule,                                                                     \
      "rule NAME \"TEXT\", below it always [within D [even during faults]]: | after EVENT [within D]: | " \
      "every D: | at end: expect ...",     \
      "adds a rule of your own, which every command treats like a built-in one",                                       \
      "rule saved \"a holder saves its work\"\n  after w1 acquires leader within 1m: expect ledger commits w1")        \
    X("ask", WORDS_EXPECTATIONS, 1, top_ask, "ask at TIME \"QUESTION\", below it \"CHOICE\" if EXPR ...",              \
      "asks students a question; the answer is the choice that is true at the end",                                    \
      "ask at 5s \"What will it say at the end?\"\n  \"one\" if ledger = 1\n  \"another\" if not ledger = 1")          \
    X("test", WORDS_FAULTS, 1, top_test, "test at TIME: FAULT | before ... | after ..., below it more faults",         \
      "is a run of its own with these faults in place of the file's; only `coverage` plays it",                        \
      "test before w1 writes ledger: pause w1 for 12s")                                                                \
    X("protocol", WORDS_DECLARATIONS, 1, top_protocol, "protocol NAME [\"TITLE\"], below it parameters and actions",   \
      "defines a kind of lock, queue or server; `fencepost list protocols` shows those of the library",                \
      "protocol trusting \"Everybody gets it\"\n  ttl DURATION = 10s\n  to acquire: hold for ttl")                     \
    X("queue", WORDS_QUEUES, 1, top_queue,                                                                             \
      "queue NAME lease D [attempts N] [margin D] [renew D] [at NODE], below it job \"NAME\" ...",                     \
      "declares a job queue; a job is dead after N attempts; `renew` is the time between heartbeats, unless "          \
      "lease-covers-work is on and sets that time",                                                                    \
      "queue mails lease 30s attempts 5\n  job \"mail-7\" \"mail-8\"")                                                 \
    X("job", WORDS_QUEUES, 1, top_job, "job \"NAME\" ...", "lists the jobs that are in the queue at the start",        \
      "queue mails lease 30s\n  job \"mail-7\"")                                                                       \
    X("server", WORDS_TABLES, 1, pass_over, "server NAME [keepalive D] [probe D] [idle D] [lock-wait D] [ordered]",    \
      "sets how long a database waits for a silent client (2h11m15s), an idle transaction and a locked row; "          \
      "`ordered` serves each client's requests in order",                                                              \
      "server db keepalive 30s\ntable tasks at db\n  row 42 epoch 0")                                                  \
    X("table", WORDS_TABLES, 1, top_table, "table NAME [at NODE], below it as ..., row ...",                           \
      "declares an SQL-like table; its statements run on the server",                                                  \
      "table tasks at w2\n  row 42 state \"ready\" epoch 0")

/* Indented below `scenario`. */
#define HEADER_WORDS(X)                                                                                                \
    X("source", WORDS_DECLARATIONS, 1, header_source, "source \"TEXT\"", "says where the story comes from",            \
      "source \"M. Kleppmann, How to do distributed locking, 2016\"")                                                  \
    X("lesson", WORDS_DECLARATIONS, 1, header_lesson, "lesson \"TEXT\"", "says what the story teaches",                \
      "lesson \"A lock that expires cannot stop a write that is already on its way.\"")                                \
    X("decided-by", WORDS_DECLARATIONS, 1, header_decided_by, "decided-by SAFEGUARD",                                  \
      "names the safeguard that prevents the failure; `run` checks this", "decided-by store-token")                    \
    X("reach", WORDS_DECLARATIONS, 1, header_reach, "reach FAULT PLACE \"TEXT\"",                                      \
      "names and describes a situation that students should search for",                                               \
      "reach pause between-check-and-act \"w1 pauses just after it checks its lease.\"")

/* The first word of a line of a program. */
#define STEP_WORDS(X)                                                                                                  \
    X("acquire", WORDS_STEPS, 1, step_acquire, "acquire LOCK[/KEY] [shared] [try | within D] [as NAME]",               \
      "waits for the lock, or for one key of it; `shared` lets other readers in; `try` fails if it is taken; "         \
      "with `as NAME`, the token is NAME.token",                                                                       \
      "acquire leader within 5s as first")                                                                             \
    X("keep", WORDS_STEPS, 1, step_lock, "keep LOCK | JOB | SESSION",                                                  \
      "renews the lease in the background, on the thread NODE.keeper", "keep leader")                                  \
    X("check", WORDS_STEPS, 1, step_lock, "check LOCK | JOB",                                                          \
      "checks on the client's own clock that the lease is still valid; only in a case with lease-check",               \
      "check leader")                                                                                                  \
    X("read", WORDS_STEPS, 1, step_read, "read STORE[/KEY] | TABLE/KEY [as NAME]",                                     \
      "reads a value or a row; the columns of a row are then NAME.COLUMN", "read ledger/x as y")                       \
    X("write", WORDS_STEPS, 1, step_write,                                                                             \
      "write STORE[/KEY] EXPR [if unchanged] [token EXPR] [for LOCK | JOB | none]",                                    \
      "writes a value; by default it sends the token of the lock or job that the thread got last and still has",       \
      "write ledger/x x + 1 if unchanged")                                                                             \
    X("delete", WORDS_STEPS, 1, step_delete,                                                                           \
      "delete STORE[/KEY] [token EXPR] [for LOCK | JOB | none], delete TABLE/KEY [where EXPR] [for LOCK | none]",      \
      "deletes a value or a row",                                                                                      \
      "delete ledger/x")                                                                                               \
    X("fence", WORDS_STEPS, 1, step_fence, "fence STORE [token EXPR] [for LOCK | JOB]",                                \
      "sends the token to the store and waits; the store then rejects older tokens", "fence ledger")                   \
    X("require", WORDS_STEPS, 1, step_require, "require EXPR",                                                         \
      "reads the values in a condition, then checks it on the client; fails with `refused` if it is false",            \
      "require ledger.token < 5")                                                                                      \
    X("effect", WORDS_STEPS, 1, step_effect, "effect \"NAME\" [key EXPR] [for LOCK | JOB | none]",                     \
      "causes a side effect that cannot be undone, such as sending mail", "effect \"charge card\" key \"order-7\"")    \
    X("ping", WORDS_STEPS, 1, step_ping, "ping NAME [within D]", "asks whether a node or service answers",             \
      "ping ledger within 3s")                                                                                         \
    X("work", WORDS_STEPS, 1, step_work, "work D[..D] [for LOCK | JOB | none]",                                        \
      "works for this long; of a range, `run` takes the lower end and a search tries all", "work 2s")                  \
    X("wait", WORDS_STEPS, 1, step_wait, "wait D[..D] | wait until TIME",                                              \
      "sleeps on the node's monotonic clock; `wait until` uses simulated time", "wait 10s")                            \
    X("release", WORDS_STEPS, 1, step_lock, "release LOCK", "gives the lock back", "release leader")                   \
    X("force-release", WORDS_STEPS, 1, step_lock, "force-release LOCK",                                                \
      "frees the lock whoever holds it, as an operator would", "force-release leader")                                 \
    X("let", WORDS_STEPS, 1, step_let, "let NAME = EXPR",                                                              \
      "sets a variable; the values `wall`, `monotonic` and `boottime` read this node's clocks", "let t = wall")        \
    X("repeat", WORDS_STEPS, 1, step_repeat, "repeat EXPR: | repeat every D: | repeat:",                               \
      "runs the lines below a number of times, at a fixed interval, or without end", "repeat 3:\n  work 1s")           \
    X("retry", WORDS_STEPS, 1, step_retry, "retry [N times] every D [on ERROR, ...]: STEPS",                           \
      "runs the steps again D after a failure, at most N more times; then the last error stands",                      \
      "retry 3 times every 1s: ping w2")                                                                               \
    X("break", WORDS_STEPS, 1, step_leave, "break", "leaves the nearest `repeat` or `for`",                            \
      "repeat:\n  ping w2\n  on ok: break\n  on failure: wait 1s")                                                     \
    X("continue", WORDS_STEPS, 1, step_leave, "continue", "begins the next round of the nearest `repeat` or `for`",    \
      "repeat 3:\n  ping w2\n  on failure: continue\n  work 1s")                                                       \
    X("if", WORDS_STEPS, 1, step_if, "if EXPR: ... else:", "runs the lines below if the condition is true",            \
      "if x = 3:\n  stop\nelse:\n  work 1s")                                                                           \
    X("else", WORDS_STEPS, 1, step_else, "else: | else if EXPR:",                                                      \
      "runs the lines below if the condition of the `if` is false; with `else if`, only if its own is true",           \
      "if x != none:\n  work 1s\nelse:\n  stop")                                                                       \
    X("on", WORDS_STEPS, 1, step_on, "on ERROR[, ERROR] | failure | ok: STEPS, on ERROR: go on",                       \
      "handles an error of the step or block above; at the top of a program, it covers every step; `failure` is "      \
      "any other error, and `ok` is success",                                                                          \
      "ping w2 within 1s\non timeout:\n  wait 1s")                                                                     \
    X("stop", WORDS_STEPS, 1, step_stop, "stop", "ends the program", "stop")                                           \
    X("lead", WORDS_STEPS, 1, step_lead, "lead [term EXPR] [until DUE]",                                               \
      "the node leads from now on, or until `boottime` reaches DUE; the term is the fencing token of its writes",      \
      "lead term 1")                                                                                                   \
    X("resign", WORDS_STEPS, 1, step_resign, "resign",                                                                 \
      "the node stops leading, as it does in a crash and when its last program ends", "resign")                        \
    X("send", WORDS_STEPS, 1, step_send, "send NODE | GROUP | others | [EXPR] \"KIND\" [FIELD VALUE ...]",             \
      "sends a message with up to 8 fields, and gets no answer and no error; a group may include the sender",          \
      "send others \"beat\" term 1")                                                                                   \
    X("receive", WORDS_STEPS, 1, step_receive, "receive [\"KIND\"] [within D | until DUE] [as NAME]",                  \
      "takes the oldest such message, with `.kind`, `.from` and its fields", "receive within 5s")                      \
    X("save", WORDS_STEPS, 1, step_save, "save my.NAME...",                                                            \
      "writes variables to the node's disk, where a restart finds them", "save my.term")                               \
    X("native", WORDS_STEPS, 1, step_native, "native [as NAME]",                                                       \
      "runs your own C code, in a program that links libfencepost.a", "native")                                        \
    X("decide", WORDS_STEPS, 1, step_decide, "decide EXPR [at INDEX]",                                                 \
      "the node acts on this value for good; `agreement` breaks if two decisions for one index differ",                \
      "decide 7 at 2")                                                                                                 \
    X("expect", WORDS_STEPS, 1, step_expect, "expect EXPR",                                                            \
      "breaks `assertion` if a condition on the node's variables is false; the program goes on", "expect x != 3")      \
    X("exit", WORDS_STEPS, 1, step_exit, "exit [for D]",                                                               \
      "ends the process with all its threads, as a crash does; with `for D`, it restarts after that time", "exit")     \
    X("hold", WORDS_LOCKS, 1, step_hold,                                                                               \
      "hold for D [trust D | anyway] | while SESSION [counted [by server]] [permits N] [token EXPR]",                  \
      "ends `to acquire` or `to renew` with success: the process holds the lock for D from now, by its own clock",     \
      "lock mine custom\n  to acquire: hold for 30s token 1")                                                          \
    X("transaction", WORDS_TABLES, 1, step_transaction, "transaction SERVER [repeatable]: STEPS",                      \
      "commits all its changes at once, and keeps their rows locked until then; `repeatable` reads one snapshot",      \
      "table tasks at db\n  row 42 state \"ready\"\nw2.two:\n  transaction db:\n    delete tasks/42")                  \
    X("script", WORDS_TABLES, 1, step_transaction, "script SERVER: STEPS",                                             \
      "sends statements, `if` and `let` as one request, which the server runs atomically, as Lua in Redis",            \
      "table tasks at db\n  row 42 state \"ready\"\nw2.two:\n  script db:\n    delete tasks/42")                       \
    X("rollback", WORDS_TABLES, 1, step_rollback, "rollback", "undoes the transaction and leaves its block",           \
      "table tasks at db\n  row 42 state \"ready\"\nw2.two:\n  transaction db:\n    delete tasks/42\n    rollback")    \
    X("finish", WORDS_TABLES, 1, step_finish, "finish ROW",                                                            \
      "counts a job as done, if this worker still has it; for queues whose workers send no acknowledgement",           \
      "table tasks\n  as queue owner who done state = \"done\"\n  row 42 state \"ready\" who none\n"                   \
      "w2.two:\n  update first tasks set who me as task\n  finish task")                                               \
    X("promote", WORDS_REPLICAS, 1, step_promote, "promote REPLICA [losing unapplied] [token EXPR]",                   \
      "makes a replica a primary; no other standby moves by itself", "server db replicas 2\nw2.two: promote db.2")     \
    X("demote", WORDS_REPLICAS, 1, step_demote, "demote REPLICA [token EXPR] [as NAME]",                               \
      "makes a replica a standby without a source; it keeps its data", "server db replicas 2\nw2.two: demote db.1")    \
    X("attach", WORDS_REPLICAS, 1, step_attach, "attach REPLICA to REPLICA [token EXPR]",                              \
      "makes a replica a standby that copies from the other", "server db replicas 2\nw2.two: attach db.1 to db.2")     \
    X("configure", WORDS_REPLICAS, 1, step_configure,                                                                  \
      "configure REPLICA async | sync N | sync all | quorum | without REPLICA | with REPLICA",                         \
      "changes how this replica waits for standbys, or whether one of them counts",                                    \
      "server db replicas 2 sync 1\nw2.two: configure db.1 async")                                                     \
    X("power-off", WORDS_REPLICAS, 1, step_power_off, "power-off REPLICA | NODE [for D]",                              \
      "asks the switch REPLICA.power to crash the replica's machine (STONITH); a node's switch never fails",           \
      "server db replicas 2\nw2.two: power-off db.1 for 1m")                                                           \
    X("connect", WORDS_REPLICAS, 1, step_connect, "connect SERVER | REPLICA [for clients]",                            \
      "makes this process look the server's name up again, or use that replica; it sends nothing. "                    \
      "With `for clients`, this process tells all clients which replica to use",                                       \
      "server db replicas 2\nw2.two: connect db.2")                                                                    \
    X("claim", WORDS_QUEUES, 1, step_claim, "claim QUEUE [N] [try | within D] [as NAME]",                              \
      "waits for a job, or for up to N jobs under one lease; with `as NAME`, the attempt's token is NAME.token",       \
      "claim jobs within 5s as mine\ncomplete mine")                                                                   \
    X("heartbeat", WORDS_QUEUES, 1, step_job, "heartbeat JOB",                                                         \
      "extends a job's lease once; use `keep` to go on extending it", "claim jobs as mine\nheartbeat mine")            \
    X("complete", WORDS_QUEUES, 1, step_job, "complete JOB", "marks the job as done",                                  \
      "claim jobs as mine\ncomplete mine")                                                                             \
    X("fail", WORDS_QUEUES, 1, step_job, "fail JOB",                                                                   \
      "gives the job up; it returns to the queue, or is dead if it has no attempts left",                              \
      "claim jobs as mine\nfail mine")                                                                                 \
    X("enqueue", WORDS_QUEUES, 1, step_enqueue, "enqueue QUEUE \"NAME\"",                                              \
      "adds a job, unless the queue already has one of that name", "enqueue jobs \"mail-9\"")                          \
    X("reap", WORDS_QUEUES, 1, step_reap, "reap QUEUE",                                                                \
      "finds jobs whose lease has expired, then asks the queue to put each back", "reap jobs")                         \
    X("raise", WORDS_STEPS, 1, step_raise, "raise ERROR", "fails with this error; protocols use it", "raise zombie")   \
    X("requeue", WORDS_QUEUES, 1, step_requeue, "requeue job \"NAME\"",                                                \
      "puts the job back whoever has it, as an operator would", "requeue job \"invoice-42\"")                          \
    X("for", WORDS_QUEUES, 1, step_for, "for JOB in BATCH:", "runs the lines below for each job of a batch",           \
      "claim jobs 10 as batch\nfor mine in batch:\n  work 1s\n  complete mine")                                        \
    X("open", WORDS_TABLES, 1, step_open,                                                                              \
      "open SERVER [ttl D [renew D] [trust D] [from answer] [while connected] | for statements] as NAME",              \
      "begins a session. With `ttl`, it ends one ttl after the last heartbeat; without, it ends with its connection",  \
      "open lease ttl 10s as s\nkeep s")                                                                               \
    X("close", WORDS_TABLES, 1, step_close, "close SESSION", "ends a session", "open lease as s\nclose s")             \
    X("update", WORDS_TABLES, 1, step_update,                                                                          \
      "update TABLE/KEY | first TABLE | ROW set COLUMN EXPR ... [where EXPR] [as NAME] [for LOCK | none]",             \
      "changes one row atomically if it matches `where`, or else fails with `refused`; `first` takes the first "       \
      "row that matches; ROW is a variable that holds a row",                                                          \
      "update lease/a set owner me epoch epoch + 1 until now + 30s\n  where owner = none or until < now as mine\n"     \
      "update lease/a set owner none\n  where owner = me\n  [complete-token] and epoch = mine.epoch")                  \
    X("insert", WORDS_TABLES, 1, step_insert, "insert TABLE/KEY COLUMN EXPR ... [where EXPR] [for LOCK | none]",       \
      "adds a row; fails with `refused` if the row exists, or if the `where` is false",                                \
      "insert lease/b owner me epoch 1")

/* The first word of a fault. fault_by_form reads the line as the form in fault_table has it. */
#define FAULT_WORDS(X)                                                                                                 \
    X("pause", WORDS_FAULTS, 1, fault_by_form, "pause NAME... [for D]",                                                \
      "freezes a process or one thread (`w1.keeper`, `w1.main`), as a GC pause does; the clocks keep running",         \
      "at 5s: pause w1 for 12s\nat 9s: pause w1.main for 2s")                                                          \
    X("suspend", WORDS_FAULTS, 1, fault_by_form, "suspend NAME... [for D]",                                            \
      "freezes a machine and its monotonic clock, as when a VM is suspended", "at 5s: suspend w1 for 30m")             \
    X("crash", WORDS_FAULTS, 1, fault_by_form, "crash NAME... [for D] [losing unsynced | memory | everything]",        \
      "kills a process, which loses its memory; with `for D`, it restarts after that time",                            \
      "at 5s: crash w1 for 2s\n"                                                                                       \
      "at 9s: crash ledger for 2s losing unsynced")                                                                    \
    X("partition", WORDS_FAULTS, 1, fault_by_form, "partition NAME... | NAME... [| ...] [for D] [holding]",            \
      "splits the network between the groups; nodes in no group still reach everyone",                                 \
      "at 5s: partition w1 | w2 leader for 30s\n"                                                                      \
      "at 9s: cut w1 -> ledger for 5s   # one link, and only one way")                                                 \
    X("isolate", WORDS_FAULTS, 1, fault_isolate, "isolate NAME... [for D] [holding]",                                  \
      "is a partition between these machines and all others", "at 5s: isolate w1 for 30s")                             \
    X("cut", WORDS_FAULTS, 1, fault_by_form, "cut A -> B | A - B [for D] [holding]",                                   \
      "closes a link one way (`->`) or both ways (`-`); with `holding`, messages wait and are not lost",               \
      "at 5s: cut w1 -> ledger for 5s holding")                                                                        \
    X("heal", WORDS_FAULTS, 1, fault_heal, "heal", "every partition and cut ends", "at 5s: heal")                      \
    X("delay", WORDS_FAULTS, 1, fault_by_form, "delay A -> B [#N] by D [overtaken]",                                   \
      "the next message is late; with `overtaken`, a client that times out does not wait behind it",                   \
      "at 5s: delay w1 -> ledger by 14s\n"                                                                             \
      "at 9s: slow ledger by 3s for 10s   # all its answers for a time")                                               \
    X("drop", WORDS_FAULTS, 1, fault_by_form, "drop A -> B [\"KIND\"] [#N]", "the next message is lost",               \
      "at 5s: drop w1 -> ledger #2   # one message: the second from then on\n"                                         \
      "at 9s: cut w1 -> ledger for 10s   # all messages for a time\n"                                                  \
      "net w1 -> ledger loss 5%   # any message, at random")                                                           \
    X("duplicate", WORDS_FAULTS, 1, fault_by_form, "duplicate A -> B [#N] after D",                                    \
      "the next message arrives twice", "at 5s: duplicate w1 -> ledger after 3s")                                      \
    X("reorder", WORDS_FAULTS, 1, fault_by_form, "reorder A -> B [#N]",                                                \
      "the next message is overtaken by the one after it", "at 5s: reorder w1 -> ledger")                              \
    X("reset", WORDS_FAULTS, 1, fault_by_form, "reset A - B",                                                          \
      "resets a connection; the server ends its transaction and frees its advisory locks", "at 5s: reset w1 - ledger") \
    X("timeout", WORDS_FAULTS, 1, fault_timeout, "timeout NODE... before effect | after effect",                       \
      "the next side effect times out, before or after it has happened", "at 5s: timeout w1 after effect")             \
    X("wall", WORDS_FAULTS, 1, fault_by_form, "wall NAME... jumps +D | -D", "a wall clock jumps forward or back",      \
      "at 5s: wall w1 w2 jumps -1h   # NTP's resync is the opposite jump\n"                                            \
      "at 9s: clock w1 drifts +500ppm   # a rate is for all clocks of the machine")                                    \
    X("clock", WORDS_FAULTS, 1, fault_clock, "clock NAME... drifts +Nppm | slews +D over D",                           \
      "all clocks of a machine run fast or slow",                                                                      \
      "at 5s: clock w1 drifts +10%   # the same as +100000ppm, until the next drift; the most is 50%\n"                \
      "at 9s: clock w2 slews +2s over 10m   # it gains 2s in that time, and then runs as before\n"                     \
      "at 9s: wall w1 jumps +5s   # skew: only a wall clock can jump\n"                                                \
      "at 9s: suspend w2 for 10s   # a monotonic clock stops only with its machine")                                   \
    X("slow", WORDS_FAULTS, 1, fault_slow, "slow SERVICE... by D [for D] | A -> B by D for D",                         \
      "a service answers late, or each message on a link is late",                                                     \
      "at 5s: slow ledger by 3s for 10s")                                                                              \
    X("deploy", WORDS_FAULTS, 1, fault_by_form, "deploy NODE... [within D] [without restart]",                         \
      "sends SIGTERM, and SIGKILL after D (30s); the node starts again 1s after its end", "at 5s: deploy w1")          \
    X("throw", WORDS_FAULTS, 1, fault_by_form, "throw NODE",                                                           \
      "the node's next `work` takes its time, and then fails with `exception`", "at 0s: throw w1")                     \
    X("hang-disk", WORDS_FAULTS, 1, fault_by_form, "hang-disk NODE... [for D]",                                        \
      "each `save` of a node waits, also after a restart; its other threads go on", "at 5s: hang-disk w1 for 10s")     \
    X("slow-disk", WORDS_FAULTS, 1, fault_by_form, "slow-disk NODE... by D [for D]",                                   \
      "each `save` that a node begins takes so much longer", "at 5s: slow-disk w1 by 800ms for 10s")                   \
    X("fail", WORDS_FAULTS, 1, fault_by_form, "fail NODE \"POINT\" [#N]",                                              \
      "the next fencepost_fails(\"POINT\") of a node in C is true, or the Nth from now",                               \
      "at 5s: fail c1 \"alloc\" #2")                                                                                   \
    X("lose-sector", WORDS_FAULTS, 1, fault_by_form, "lose-sector NODE SECTOR [#N]",                                   \
      "a power cut: the next `crash NODE for D keeping unsynced` of a node in C that would keep these 512 bytes "      \
      "loses them",                                                                                                    \
      "at 0s: lose-sector c1 16")                                                                                      \
    X("restore", WORDS_FAULTS, 1, fault_restore, "restore NAME... to TIME",                                            \
      "a service or a whole server restarts with the data and tokens that it had at that time",                        \
      "at 5s: restore ledger to 2s")                                                                                   \
    X("stretch", WORDS_FAULTS, 1, fault_stretch, "stretch A -> B [#N] to D | NAME [#N] to D | all [D..D [#N]]",        \
      "the next message, step with a range, or `random` takes this long; with `all`, ranges take their upper end",     \
      "at 5s: stretch w1 -> ledger to 80ms")                                                                           \
    X("timers", WORDS_FAULTS, 1, fault_order, "after NAME resumes: timers first",                                      \
      "after a pause, overdue timers run before waiting messages", "after w1 resumes: timers first")                   \
    X("messages", WORDS_FAULTS, 1, fault_order, "after NAME resumes: messages first",                                  \
      "after a pause, waiting messages are handled before overdue timers", "after w1 resumes: messages first")

/* Behind `may`. */
#define MAY_WORDS(X)                                                                                                   \
    X("pause", WORDS_MAY, 1, may_fault, "may pause [NAME...] [up to D]", "processes or threads may stop",              \
      "may pause w1 w2 w1.keeper up to 30s")                                                                           \
    X("suspend", WORDS_MAY, 1, may_fault, "may suspend [NAME...] [up to D]", "machines may be suspended",              \
      "may suspend w1 up to 1h")                                                                                       \
    X("crash", WORDS_MAY, 1, may_fault, "may crash [NAME...] [up to D] [losing unsynced | memory | everything]",       \
      "processes may crash; nodes in C also take `keeping unsynced`", "may crash leader.*")                            \
    X("partition", WORDS_MAY, 1, may_fault, "may partition [NAME...] [up to D] [holding]",                             \
      "the network may split", "may partition")                                                                        \
    X("cut", WORDS_MAY, 1, may_fault, "may cut [A -> B | A - B] [up to D] [holding]", "links may close", "may cut")    \
    X("delay", WORDS_MAY, 1, may_fault, "may delay [A -> B | A - B] [up to D]", "messages may be late",                \
      "may delay up to 20s")                                                                                           \
    X("reorder", WORDS_MAY, 1, may_fault, "may reorder [A -> B | A - B]", "messages may arrive out of order",          \
      "may reorder")                                                                                                   \
    X("drop", WORDS_MAY, 1, may_fault, "may drop [A -> B | A - B]", "messages may be lost", "may drop")                \
    X("duplicate", WORDS_MAY, 1, may_fault, "may duplicate [A -> B | A - B] [up to D]",                                \
      "messages may arrive twice", "may duplicate")                                                                    \
    X("reset", WORDS_MAY, 1, may_fault, "may reset [A - B]", "connections may be reset", "may reset")                  \
    X("timeout", WORDS_MAY, 1, may_fault, "may timeout [NODE...]", "side effects may time out", "may timeout")         \
    X("slow", WORDS_MAY, 1, may_fault, "may slow [SERVICE...] [up to D]", "services may answer late",                  \
      "may slow ledger up to 5s")                                                                                      \
    X("deploy", WORDS_MAY, 1, may_fault, "may deploy [NODE...] [within D]",                                            \
      "nodes may get SIGTERM; unasked, a search tries that only on nodes with an `on sigterm`", "may deploy w1")       \
    X("throw", WORDS_MAY, 1, may_fault, "may throw [NODE...]",                                                         \
      "`work` may fail; unasked, a search tries that only where a handler can catch it", "may throw w1")               \
    X("hang-disk", WORDS_MAY, 1, may_fault, "may hang-disk [NODE...] [up to D]",                                       \
      "disks may hang; no search tries that unasked", "may hang-disk w1 up to 10s")                                    \
    X("slow-disk", WORDS_MAY, 1, may_fault, "may slow-disk [NODE...] [up to D]",                                       \
      "disks may be slow; no search tries that unasked", "may slow-disk w1 up to 2s")                                  \
    X("fail", WORDS_MAY, 1, may_fault, "may fail [NODE...]", "fencepost_fails() of a node in C may be true",           \
      "may fail c1")                                                                                                   \
    X("step", WORDS_MAY, 1, may_fault, "may step wall [NAME...] [up to D]", "wall clocks may jump",                    \
      "may step wall up to 1h")                                                                                        \
    X("skew", WORDS_MAY, 1, may_fault, "may skew [NAME...] up to D",                                                   \
      "each wall clock may be wrong from the start, and may jump, but stays within D of true time",                    \
      "may skew up to 100ms")                                                                                          \
    X("drift", WORDS_MAY, 1, may_fault, "may drift [NAME...] [up to Nppm]", "clocks may run fast or slow",             \
      "may drift up to 500ppm")

/* Words inside lines: X(name, group, built, syntax, sentence, example) */
#define INNER_WORDS(X)                                                                                                 \
    X("one-request", WORDS_EXPECTATIONS, 1, "ignore rule one-request",                                                 \
      "confirms that each start of a worker is a request of its own, and may repeat a change",                         \
      "ignore rule one-request")                                                                                       \
    X("same-ending", WORDS_EXPECTATIONS, 1, "ignore rule same-ending",                                                 \
      "confirms that a run may end as after a restart or an early stop, although no run without faults does",          \
      "ignore rule same-ending")                                                                                       \
    X("no-deadlock", WORDS_EXPECTATIONS, 1, "ignore rule no-deadlock",                                                 \
      "confirms that a transaction may fail in a deadlock, and not be tried again",                                    \
      "ignore rule no-deadlock")                                                                                       \
    X("in-order", WORDS_EXPECTATIONS, 1, "ignore rule in-order",                                                       \
      "confirms that any order of the workers and of their side effects is fine",                                      \
      "ignore rule in-order")                                                                                          \
    X("no-skipped-work", WORDS_EXPECTATIONS, 1, "ignore rule no-skipped-work",                                         \
      "confirms that a worker that is turned away, or ignores a failure, may leave work undone",                       \
      "ignore rule no-skipped-work")                                                                                   \
    X("no-late-effect", WORDS_EXPECTATIONS, 1, "ignore rule no-late-effect",                                           \
      "confirms that a side effect may happen after its lock has gone to another worker",                              \
      "ignore rule no-late-effect")                                                                                    \
    X("no-endless-outage", WORDS_EXPECTATIONS, 1, "ignore rule no-endless-outage",                                     \
      "confirms that a deadline need not be met when a fault stops the work for good",                                 \
      "ignore rule no-endless-outage")                                                                                 \
    X("any-start-time", WORDS_EXPECTATIONS, 1, "ignore rule any-start-time",                                           \
      "confirms the written starts of periodic nodes, and of nodes that coordinate only by messages",                  \
      "ignore rule any-start-time")                                                                                    \
    X("exact-polls", WORDS_EXPECTATIONS, 1, "ignore rule exact-polls",                                                 \
      "confirms that the exact moment of a poll does not matter, if `check` has to skip idle polls",                   \
      "ignore rule exact-polls")                                                                                       \
    X("every-round", WORDS_EXPECTATIONS, 1, "ignore rule every-round",                                                 \
      "confirms that it does not matter in which round of a loop a fault begins or ends, if `check` has to leave out " \
      "later rounds",                                                                                                  \
      "ignore rule every-round")                                                                                       \
    X("rolling-update", WORDS_EXPECTATIONS, 1, "ignore rule rolling-update",                                           \
      "confirms that a deployment ends the old process before it starts the new one",                                  \
      "ignore rule rolling-update")                                                                                    \
    X("lacks", WORDS_DECLARATIONS, 1, "lacks SAFEGUARD...",                                                            \
      "in a protocol, names the safeguards that the real system does not have by default",                             \
      "protocol forgetful \"It has no disk\"\n  lacks durable-grant\n  to acquire: hold for 10s")                      \
    X("warn", WORDS_DECLARATIONS, 1, "warn \"TEXT\" [if CONDITION], below it set PARAMETER to D if CONDITION",         \
      "in a protocol, warns of the user's parameters; the lines below it correct them, as the real system does",       \
      "protocol bounded \"It has a shortest ttl\"\n  ttl DURATION = 10s\n  warn \"a ttl is at least 5s\"\n"            \
      "    set ttl to 5s if ttl < 5s\n  to acquire: hold for ttl")                                                     \
    X("use", WORDS_DECLARATIONS, 1, "use \"FILE\"", "reads the protocols of a file in this file's folder",             \
      "use \"mine.fence\"")                                                                                            \
    X("for", WORDS_DECLARATIONS, 1, "for NAME in NAME...:",                                                            \
      "repeats the lines below for each name, in a program or at the left margin",                                     \
      "for w in w1 w2:\n  at 5s: pause w for 1s")                                                                      \
    X("central", WORDS_LOCKS, 1, "lock NAME central ttl D", "one server grants the lease and counts the tokens",       \
      "lock backup central ttl 10s margin 100ms lock-delay 15s renew 3s at w2")                                        \
    X("quorum", WORDS_LOCKS, 1, "lock NAME quorum voters N ttl D",                                                     \
      "a client needs a majority of the voters NAME.1 to NAME.N; its token is the election's number (the epoch)",      \
      "lock chief quorum voters 5 ttl 10s service-margin 200ms")                                                       \
    X("redis", WORDS_LOCKS, 1, "lock NAME redis ttl D",                                                                \
      "one Redis server: it gives no token, expires the key by its wall clock, and releases by value",                 \
      "lock cache redis ttl 30s")                                                                                      \
    X("within", WORDS_STEPS, 1, "STEP ... within D",                                                                   \
      "limits the time of a request; after a `timeout`, nobody knows if it was done", "write ledger/x 1 within 50ms")  \
    X("forever", WORDS_TABLES, 1, "STATEMENT ... within forever",                                                      \
      "waits for the answer as long as the server runs; a lost message is sent again, and the statement is done once", \
      "w2.two:\n  read lease/a within forever")                                                                        \
    X("my.NAME", WORDS_STEPS, 1, "let my.NAME = EXPR",                                                                 \
      "a variable that all threads of the process share; it is `none` at the start and after a crash",                 \
      "let my.count = 1")                                                                                              \
    X("random", WORDS_STEPS, 1, "let NAME = random D..D",                                                              \
      "a duration that differs between nodes and between draws; also in `wait`, `work` and `receive within`",          \
      "wait random 150ms..300ms")                                                                                      \
    X("NAME[INDEX]", WORDS_STEPS, 1, "let NAME[INDEX] = EXPR, let my.NAME[INDEX] = EXPR",                              \
      "an indexed variable: a set, a log or a map. An index is a number, a text or a node, and an entry is `none` "    \
      "until it is set; `let NAME = none` empties the variable", "let votes[me] = 1\nif votes[w2] = none: stop")       \
    X("count NAME", WORDS_STEPS, 1, "count NAME | GROUP [where EXPR]",                                                 \
      "is the number of entries, or of nodes in the group; with `where`, of those that meet a condition on `value`",   \
      "let match[me] = 2\nif (count match where value >= 2) > 1: stop")                                                \
    X("others", WORDS_STEPS, 1, "for NAME in others:",                                                                 \
      "runs the lines below for each other node that has a program; a message to it is `send [NAME]`",                 \
      "for peer in others: let match[peer] = 0\nif (count match) > 1: stop")                                           \
    X("min", WORDS_STEPS, 1, "min(A, B), max(A, B)", "the smaller or the larger of two numbers or durations",          \
      "work min(1s, 2s)")                                                                                              \
    X("%", WORDS_STEPS, 1, "A % B", "the remainder of a division: 7 % 3 is 1, and -7 % 3 is -1",                       \
      "write ledger/x 7 % 3")                                                                                          \
    X("unique", WORDS_STEPS, 1, "let NAME = unique", "a new value each time, in no order, like a UUID",                \
      "write ledger/x unique")                                                                                         \
    X("[EXPR]", WORDS_STEPS, 1, "ping [EXPR], STORE/[EXPR]", "uses a value as the name of a node or as a key",         \
      "write ledger/[me] 1")                                                                                           \
    X("custom", WORDS_LOCKS, 1, "lock NAME custom [retry D] [renew D] [ttl D]",                                        \
      "a lock whose steps you write below it; `ttl` only tells searches and rules how long its lease usually is",      \
      "lock mine custom retry 2s\n  to acquire: hold for 30s")                                                         \
    X("unanswered fail", WORDS_LOCKS, 1, "lock NAME custom unanswered fail",                                           \
      "a timeout in `to acquire` fails the `acquire` step, which otherwise tries again",                               \
      "lock mine custom unanswered fail\n  to acquire: hold for 30s")                                                  \
    X("to", WORDS_LOCKS, 1, "to acquire | renew | release: STEPS",                                                     \
      "the steps of a custom lock: one attempt, one renewal, and what runs at `release` and after a failed attempt",   \
      "lock mine custom\n  to acquire: hold for 30s\n  to renew: hold for 30s")                                        \
    X("single", WORDS_STORES, 1, "store NAME", "a single server holds the data", "store archive")                      \
    X("marks per key", WORDS_STORES, 1, "store NAME marks per key",                                                    \
      "the store tracks the highest token per key, so an old holder can still write other keys",                       \
      "store archive marks per key")                                                                                   \
    X("forgets requests", WORDS_STORES, 1, "store NAME forgets requests",                                              \
      "the store applies a duplicated request twice", "store archive forgets requests")                                \
    X("no conditional writes", WORDS_STORES, 1, "store NAME no conditional writes",                                    \
      "the store accepts every write: it has no `if unchanged` or `fence`, and compares no tokens",                    \
      "store archive no conditional writes")                                                                           \
    X("served by", WORDS_STORES, 1, "store NAME served by NODES [retry D], or lock NAME served by NODES ttl D",        \
      "a node or a group of your own answers its requests; after `retry` (default 100ms) a client asks the next one",  \
      "store archive served by c1")                                                                                    \
    X("guarded by", WORDS_STORES, 1, "store NAME guarded by LOCK",                                                     \
      "says which lock a number in `token EXPR` belongs to; not needed if there is only one lock",                     \
      "store archive guarded by leader")                                                                               \
    X("as queue", WORDS_TABLES, 1,                                                                                     \
      "as queue owner COL [token COL] [until COL] [running COL = VALUE [or VALUE ...]] done COL = VALUE [or ...]",     \
      "says that the table is a job queue and what its columns mean, so the rules for jobs apply",                     \
      "table tasks\n  as queue owner owner token epoch until ends running state = \"busy\" done state = \"done\"\n"    \
      "  row 42 state \"ready\" owner none epoch 0 ends 0s")                                                           \
    X("as lock", WORDS_TABLES, 1, "as lock owner COL [token COL] [until COL]",                                         \
      "says that each row is a lock and what its columns mean, so the rules for locks apply",                          \
      "table leases\n  as lock owner holder\n  row a holder none")                                                     \
    X("row", WORDS_TABLES, 1, "row KEY COLUMN VALUE ...",                                                              \
      "gives the table a row at the start; columns that it leaves out are `none`",                                     \
      "table tasks\n  row 42 state \"ready\" epoch 0")                                                                 \
    X("in memory", WORDS_TABLES, 1, "in memory",                                                                       \
      "a crash undoes all changes to the table, as in Redis, unless `durable-grant` is on",                            \
      "table tasks\n  in memory\n  row 42 state \"ready\"")                                                            \
    X("expire at", WORDS_TABLES, 1, "expire at COL",                                                                   \
      "makes the server delete a row when its wall clock reaches the time in that column, as a TTL in Redis does",     \
      "table tasks\n  expire at ends\n  row 42 ends none")                                                             \
    X("duplicate clears", WORDS_TABLES, 1, "duplicate clears COL",                                                     \
      "if the update that finished a job arrives twice, the column becomes `none`, which a claim can ask for",         \
      "table tasks\n  as queue owner who until due done state = \"done\"\n  duplicate clears due\n"                    \
      "  row 42 state \"ready\" who none due 0s")                                                                      \
    X("first", WORDS_TABLES, 1, "read | update | delete first TABLE ... [where EXPR] [as NAME]",                       \
      "takes the first row that matches, or fails with `refused`",                                                     \
      "table tasks\n  row 42 state \"ready\" rank 1\nw2.two:\n  delete first tasks where rank > 0")                    \
    X("all", WORDS_TABLES, 1, "update all TABLE set COLUMN EXPR ... [where EXPR], delete all TABLE [where EXPR]",      \
      "changes every row that matches, in one atomic statement; fails with `refused` if there is none",                \
      "table tasks\n  row 42 state \"ready\" rank 1\nw2.two:\n  update all tasks set rank 0 where rank > 0")           \
    X("or update", WORDS_TABLES, 1, "insert TABLE/KEY ... or update set COLUMN EXPR ... [where EXPR] [as NAME]",       \
      "updates the row if it exists already; fails with `refused` if it does not match `where`",                       \
      "table tasks\nw2.two:\n  insert tasks/42 tries 1 or update set tries tries + 1 where tries < 3")                 \
    X("for update", WORDS_TABLES, 1, "read ROW ... for update [skip locked | nowait]",                                 \
      "locks the row until the transaction ends; at a locked row it waits, skips it, or fails with `conflict`; "       \
      "a deadlock is a `conflict` too",                                                                                \
      "table tasks at db\n  row 42 state \"ready\"\nw2.two:\n  transaction db:\n"                                      \
      "    read first tasks for update skip locked")                                                                   \
    X("locked", WORDS_TABLES, 1, "as queue locked done COLUMN = VALUE",                                                \
      "says that a job belongs to whoever has its row locked",                                                         \
      "table tasks\n  as queue locked done state = \"done\"\n  row 42 state \"ready\"\nw2.two:\n  read tasks/42")      \
    X("by", WORDS_TABLES, 1, "... first TABLE ... by COLUMN [down]",                                                   \
      "takes the row with the smallest value in this column; with `down`, the largest",                                \
      "table tasks\n  row 42 state \"ready\" rank 1\nw2.two:\n  read first tasks by rank down")                        \
    X("some", WORDS_TABLES, 1, "some TABLE [where EXPR]",                                                              \
      "is true if a row matches; in a program it asks the server",                                                     \
      "table tasks\n  row 42 state \"ready\" rank 1\nat end: expect some tasks where rank = 1")                        \
    X("no", WORDS_TABLES, 1, "no TABLE [where EXPR]",                                                                  \
      "is true if no row matches",                                                                                     \
      "table tasks\n  row 42 state \"ready\" rank 1\nalways: expect no tasks where rank > 1")                          \
    X("count", WORDS_TABLES, 1, "count TABLE [where EXPR]",                                                            \
      "is the number of rows that match; put it in parentheses if more follows its `where`",                           \
      "table tasks\n  row 42 state \"ready\" rank 1\nat end: expect (count tasks where rank = 1) = 1")                 \
    X("of", WORDS_TABLES, 1, "insert TABLE/KEY ... of SESSION", "makes a row that is deleted when its session ends",   \
      "w2.two:\n  open lease as s\n  insert lease/b owner me of s")                                                    \
    X("wait for", WORDS_TABLES, 1, "wait for some TABLE [where EXPR] [by COLUMN] as NAME, wait for EXPR",              \
      "waits until a condition on the tables of one server is true, as a watch or LISTEN does",                        \
      "table tasks\n  row 42 rank 1\nw2.two:\n  wait for no tasks where rank < 1")                                     \
    X("next", WORDS_TABLES, 1, "insert TABLE/[next] ..., set COLUMN next",                                             \
      "is the server's next number, as from a sequence; all uses in one statement give the same number",               \
      "table tasks\n  row 42 rank 1\nw2.two:\n  insert tasks/[next] rank next")                                        \
    X("own next", WORDS_TABLES, 1, "own next", "gives a table its own counter for `next`",                             \
      "table tasks\n  own next\n  row 42 rank 1")                                                                      \
    X("blocking", WORDS_TABLES, 1, "wait for no TABLE [where EXPR] blocking",                                          \
      "waits like a lock request, behind the sessions that own those rows; a deadlock or `lock-wait` fails it",        \
      "table tasks\n  row 42 rank 1\nw2.two:\n  wait for no tasks where rank < 1 blocking")                            \
    X("TABLE/[EXPR]", WORDS_TABLES, 1, "TABLE/[EXPR], TABLE/[EXPR].COLUMN",                                            \
      "names a row by a value; a statement can read the cells of any table on its server",                             \
      "table tasks\n  row 42 rank 1\nw2.two:\n  insert tasks/[me] rank tasks/42.rank + 1")                             \
    X("alive", WORDS_TABLES, 1, "as lock | queue ... alive EXPR",                                                      \
      "says that a grant lasts while this is true of its row; use it in place of `until`",                             \
      "table tasks\n  as lock owner who alive seen + 5m > now\n  row 42 who none seen 0s")                             \
    X("anyway", WORDS_LOCKS, 1, "hold for D anyway",                                                                   \
      "succeeds even if no time is left, as a client does that never looks at its clock",                              \
      "lock mine custom\n  to acquire: hold for 30s anyway")                                                           \
    X("lease-clock", WORDS_LOCKS, 1, "let NAME = lease-clock",                                                         \
      "in a custom lock, reads the clock that measures its lease; safe-clock chooses that clock",                      \
      "lock mine custom\n  to acquire:\n    let t = lease-clock\n    hold for 30s - (lease-clock - t)\n"               \
      "w2.two: acquire mine")                                                                                          \
    X("keep within", WORDS_LOCKS, 1, "keep | keep within D [then release]",                                            \
      "below `to acquire:`, renews the lock automatically; the client gives up if a renewal has not succeeded "        \
      "within D, retries included",                                                                                    \
      "lock mine custom\n  to acquire:\n    keep within 9s\n    hold for 30s\n  to renew: hold for 30s\n"              \
      "w2.two: acquire mine")                                                                                          \
    X("hold while", WORDS_LOCKS, 1, "hold while SESSION [token EXPR]",                                                 \
      "ends `to acquire`: the lock is held until the server ends the session",                                         \
      "lock mine custom\n  to acquire:\n    open lease as s\n    hold while s\nw2.two: acquire mine")                  \
    X("now", WORDS_TABLES, 1, "update ... until now + D", "reads the server's wall clock inside a statement",          \
      "table tasks\n  row 42 until 0s\nw2.two:\n  update tasks/42 set until now + 30s\n    where until < now")         \
    X("replicas", WORDS_REPLICAS, 1, "server NAME [PROTOCOL] replicas N, store NAME replicas N",                       \
      "gives a server the replicas NAME.1 to NAME.N; the first is the primary, and the others are its standbys",       \
      "server db replicas 3")                                                                                          \
    X("async", WORDS_REPLICAS, 1, "replicas N async", "a write waits for no standby; this is the default",             \
      "server db replicas 2 async")                                                                                    \
    X("sync", WORDS_REPLICAS, 1, "replicas N sync N | sync all", "a write waits for so many standbys, or for all",     \
      "server db replicas 3 sync 1")                                                                                   \
    X("quorum", WORDS_REPLICAS, 1, "replicas N quorum", "a write waits for a majority of the replicas",                \
      "server db replicas 3 quorum")                                                                                   \
    X("fallback", WORDS_REPLICAS, 1, "replicas N ... fallback D",                                                      \
      "once a write has waited so long, the primary is `async` until enough standbys have caught up",                  \
      "server db replicas 2 sync 1 fallback 10s")                                                                      \
    X("needs", WORDS_REPLICAS, 1, "replicas N needs N within D",                                                       \
      "writes fail with `read-only` unless so many standbys were in touch within that time",                           \
      "server db replicas 3 needs 1 within 10s")                                                                       \
    X("reads", WORDS_REPLICAS, 1, "replicas N reads early | late | checked",                                           \
      "`early`: readers see a write before it is confirmed. `late`: even if the writer does not wait (`async`), "      \
      "readers see the write only when all standbys have it. `checked`: a read waits for the standbys too",            \
      "server db replicas 3 quorum reads checked")                                                                     \
    X("lag", WORDS_REPLICAS, 1, "replicas N lag D", "a write leaves for the standbys this late (default 1 ms)",        \
      "server db replicas 2 lag 2s")                                                                                   \
    X("restart", WORDS_REPLICAS, 1, "replicas N restart standby", "a primary comes back from a crash as a standby",    \
      "server db replicas 2 restart standby")                                                                          \
    X("dns", WORDS_REPLICAS, 1, "replicas N dns D", "the server's name follows a promotion this late",                 \
      "server db replicas 2 dns 30s")                                                                                  \
    X("sticky", WORDS_REPLICAS, 1, "replicas N sticky", "a client keeps its replica after `read-only`",                \
      "server db replicas 2 sticky")                                                                                   \
    X("diskless", WORDS_REPLICAS, 1, "replicas N diskless",                                                            \
      "a replica comes back from a crash with the data of the start", "server db replicas 2 diskless")                 \
    X("REPLICA.role", WORDS_REPLICAS, 1, "ping REPLICA | SERVER as NAME, expect REPLICA.role = \"primary\"",           \
      "a replica has a `role`, `source`, `term`, `position`, `applied` and `token`; a failed ping gives `none`",       \
      "server db replicas 2\nat end: expect db.2.role = \"standby\"")                                                  \
    X("TABLE.N/KEY", WORDS_REPLICAS, 1, "TABLE.N/KEY, STORE.N/KEY", "names a row or a key on one replica",             \
      "store docs replicas 2\nw2.two: read docs.2/a")                                                                  \
    X("replica", WORDS_REPLICAS, 1, "replica.NAME: STEPS",                                                             \
      "in a protocol with a `server` line that has no name, a thread on each replica; `replicas` lists their names",   \
      "protocol eager \"Every replica leads\"\n  server async\n  replica.agent: promote [me]")                         \
    X("expect", WORDS_EXPECTATIONS, 1, "expect [not] ...", "states what must be true at that point",                   \
      "at end: expect ledger/x = 3\n"                                                                                  \
      "at end: expect w2 acquires leader   # an event has happened\n"                                                  \
      "at end: expect ledger.token = 2   # the highest token that the store has seen\n"                                \
      "at 13s: expect w2 holds leader\n"                                                                               \
      "always: expect not (w1 believes leader and w2 believes leader)   # `holds` is the service's view")              \
    X("at-end", WORDS_EXPECTATIONS, 1, "case NAME violates at-end",                                                    \
      "predicts that an `at end:` line for all cases is false", "at end: expect ledger = 3")                           \
    X("holds", WORDS_EXPECTATIONS, 1, "expect NODE holds LOCK | job \"NAME\" | TABLE/KEY",                             \
      "the node is the holder, according to the service", "at 13s: expect w2 holds leader")                            \
    X("believes", WORDS_EXPECTATIONS, 1, "expect NODE believes LOCK | job \"NAME\"",                                   \
      "the node thinks that it is the holder", "at 13s: expect not w2 believes leader")                                \
    X("token", WORDS_EXPECTATIONS, 1, "expect token LOCK | job \"NAME\" | TABLE/KEY = N",                              \
      "checks the latest token granted", "at end: expect token leader = 34")                                           \
    X("job", WORDS_EXPECTATIONS, 1,                                                                                    \
      "expect job \"NAME\" absent | waiting | running [by NODE] | completed [by NODE] | dead",                         \
      "checks the state of a job in the queue", "at end: expect job \"invoice-42\" waiting")                           \
    X("TABLE/KEY.COLUMN", WORDS_EXPECTATIONS, 1, "expect TABLE/KEY.COLUMN = VALUE",                                    \
      "checks a column of a row; the value is `none` if the row does not exist", "at end: expect lease/a.epoch = 1")   \
    X("STORE.token", WORDS_EXPECTATIONS, 1, "expect STORE.token = N",                                                  \
      "checks the highest token that the store has seen", "at end: expect ledger.token <= 2")                          \
    X("effect", WORDS_EXPECTATIONS, 1, "expect effect \"NAME\" [at most | at least] once | N times [with key KEY]",    \
      "checks how often a side effect has happened. Only a rule or an `at end` line for all cases can name a key",     \
      "at end: expect effect \"charge card\" once")                                                                    \
    X("no leader among", WORDS_EXPECTATIONS, 1, "expect no leader among NAME...",                                      \
      "none of these nodes holds a lock, and nobody was elected by these voters alone",                                \
      "at 5s: expect no leader among leader.2 leader.3")                                                               \
    X("ACTOR VERB", WORDS_EXPECTATIONS, 1, "expect [TIME] ACTOR VERB [OBJECT] [DETAILS]",                              \
      "checks that an event happened; write it as `trace` prints it, with or without details",                         \
      "at end: expect w1 failed stale-token")                                                                          \
    X("also", WORDS_MAY, 1, "may also FAULT ...", "adds a fault to the default ones",                                  \
      "may also crash w1 w2 losing everything")                                                                        \
    X("not", WORDS_MAY, 1, "may not FAULT [NAME...]", "takes a fault away from those that a search would try",         \
      "may not step wall\nmay not crash w2")                                                                           \
    X("not restart", WORDS_MAY, 1, "may not restart [NAME...]", "a node that a search crashes or deploys stays down",  \
      "may not restart w1")                                                                                            \
    X("lost", WORDS_MAY, 1, "at most N of NAME... lost",                                                               \
      "the faults that never end stop or cut off at most so many of these nodes, and no other",                        \
      "at most 1 of w1 w2 lost")                                                                                       \
    X("at most", WORDS_MAY, 1, "at most N faults | KIND",                                                              \
      "limits the faults that a search puts in one run: all, or those of one kind",                                    \
      "at most 3 faults\nat most 1 pause\nat most 2 crashes")                                                          \
    X("events", WORDS_LIMITS, 1, "limit events N",                                                                     \
      "events that a run may process (default 1000000; with a protocol, more for many threads or a late `until`)",     \
      "limit events 2000000")                                                                                          \
    X("pending", WORDS_LIMITS, 1, "limit pending N", "events that wait at one time", "limit pending 500")              \
    X("messages", WORDS_LIMITS, 1, "limit messages N", "messages in flight at one time", "limit messages 500")         \
    X("records", WORDS_LIMITS, 1, "limit records N",                                                                   \
      "lines of the trace that are kept (default: as for events, up to 4000000)",                                      \
      "limit records 100000")                                                                                          \
    X("labels", WORDS_LIMITS, 1, "limit labels N", "different points where a search can add a fault",                  \
      "limit labels 5000")                                                                                             \
    X("calls", WORDS_LIMITS, 1, "limit calls N", "calls under way at one time", "limit calls 200")                     \
    X("effects", WORDS_LIMITS, 1, "limit effects N", "different side effects (default 32)", "limit effects 64")        \
    X("rows", WORDS_LIMITS, 1, "limit rows N",                                                                         \
      "rows that programs insert (default 16); half as many fit if their keys are not numbers", "limit rows 8")        \
    X("log", WORDS_LIMITS, 1, "limit log N", "changed rows that replicas have yet to copy or apply (default 128)",     \
      "limit log 256")                                                                                                 \
    X("terms", WORDS_LIMITS, 1, "limit terms N", "promotions of one server (default 32)", "limit terms 64")            \
    X("decisions", WORDS_LIMITS, 1, "limit decisions N", "different indexes of `decide` (default 64)",                 \
      "limit decisions 256")                                                                                           \
    X("mailbox", WORDS_LIMITS, 1, "limit mailbox N",                                                                   \
      "messages that wait for a node's `receive` (default 16); further ones are dropped", "limit mailbox 64")          \
    X("entries", WORDS_LIMITS, 1, "limit entries N",                                                                   \
      "entries of one indexed variable (default 8, or one for each program if that is more)", "limit entries 32")      \
    X("journal", WORDS_LIMITS, 1, "limit journal N",                                                                   \
      "MiB for the calls of nodes in C (default 64), or served requests (default 4)", "limit journal 256")             \
    X("link", WORDS_DEFAULTS, 1, "net delay D", "a message takes 1 ms, and messages arrive in order (`stream`)",       \
      "net delay 1ms")                                                                                                 \
    X("disk", WORDS_DEFAULTS, 1, "sync D", "a write to disk takes 1 ms", "sync 1ms")                                   \
    X("request timeout", WORDS_DEFAULTS, 1, "ping NAME within D",                                                      \
      "a request times out after 5 s (for `keep`, a sixth of the lease if that is less); only `acquire`, "             \
      "`claim` and `keep` retry", "ping w2 within 5s")                                                                 \
    X("renewal", WORDS_DEFAULTS, 1, "lock NAME ... renew D", "`keep` renews three times per lease",                    \
      "lock backup central ttl 9s renew 3s")                                                                           \
    X("margin", WORDS_DEFAULTS, 1, "lock NAME ... margin D",                                                           \
      "a client counts its lease from when it first sent the request, and ends it 1 % early",                          \
      "lock backup central ttl 10s margin 100ms")                                                                      \
    X("service-margin", WORDS_DEFAULTS, 1, "lock NAME ... service-margin D",                                           \
      "the service adds no extra time to a lease", "lock backup central ttl 10s service-margin 0s")                    \
    X("lock-delay", WORDS_DEFAULTS, 1, "lock NAME ... lock-delay D",                                                   \
      "an expired lock can be granted again at once; a lock-delay never follows a release",                            \
      "lock backup central ttl 10s lock-delay 0s")                                                                     \
    X("lease clock", WORDS_DEFAULTS, 1, "with clock monotonic | wall",                                                 \
      "leases use the boottime clock; without safe-clock, they use the monotonic clock",                               \
      "case drifting without safe-clock with clock wall holds")                                                        \
    X("job lease", WORDS_DEFAULTS, 1, "queue NAME lease D",                                                            \
      "you must give the lease; there are three heartbeats per lease and a margin of 1 %; an expired job can be"       \
      " claimed at once", "queue mails lease 30s margin 300ms")                                                        \
    X("attempts", WORDS_DEFAULTS, 1, "queue NAME ... attempts N", "a job is retried without limit",                    \
      "queue mails lease 30s attempts 5")                                                                              \
    X("progress", WORDS_DEFAULTS, 1, "with progress D",                                                                \
      "after the last fault, work must resume within twice the longest lease",                                         \
      "case slow with progress 5m holds and progress")                                                                 \
    X("token mode", WORDS_DEFAULTS, 1, "with token per-owner | random",                                                \
      "tokens come from a counter on disk; without monotonic-token, the counter is in memory",                         \
      "case dice without monotonic-token with token random holds")                                                     \
    X("count mode", WORDS_DEFAULTS, 1, "with count reachable",                                                         \
      "a majority is counted among all configured voters; without strict-majority, half of them is enough",            \
      "case half without strict-majority with count reachable holds")

/* What the field calls things for which the language has other words. Errors and `list` lead from there to ours.
 * X(terms, sentence, example) */
#define OTHER_TERMS(X)                                                                                                 \
    X("gc gc-pause stw stop-the-world freeze stall hang sigstop",                                                      \
      "a GC pause, or any other stall, is the fault 'pause'",                                                          \
      "at 5s: pause w1 for 12s\n"                                                                                      \
      "before w1 writes ledger: pause w1 for 12s")                                                                     \
    X("kill restart reboot die recover unavailable outage",                                                            \
      "a node dies with the fault 'crash', and restarts if that has 'for'",                                            \
      "at 5s: crash w1 for 2s")                                                                                        \
    X("resume unpause unfreeze wake",                                                                                  \
      "a pause ends by itself, after the time that follows 'for'",                                                     \
      "at 5s: pause w1 for 12s")                                                                                       \
    X("isolate split netsplit disconnect blackhole network",                                                           \
      "'partition' splits the network into sides, and 'cut' closes one link",                                          \
      "at 5s: partition w1 | w2 leader ledger for 30s\n"                                                               \
      "at 5s: cut w1 - leader for 30s")                                                                                \
    X("reconnect rejoin unpartition repair",                                                                           \
      "'heal' ends every partition and cut",                                                                           \
      "at 30s: heal")                                                                                                  \
    X("lose loss packet packet-loss lossy",                                                                            \
      "'drop' loses the next message, and 'cut' loses all of them for a time",                                         \
      "at 5s: drop w1 -> ledger\n"                                                                                     \
      "at 5s: cut w1 -> ledger for 10s")                                                                               \
    X("latency lag jitter",                                                                                            \
      "'delay' makes the next message late, and 'net' sets the usual latency",                                         \
      "at 5s: delay w1 -> ledger by 14s\n"                                                                             \
      "net w1 -> ledger delay 80ms..120ms")                                                                            \
    X("skew clock-skew offset jump leap rewind",                                                                       \
      "clock skew is a wall clock that 'jumps', or a clock that 'drifts'",                                             \
      "at 5s: wall w1 jumps +5s   # the monotonic clock does not jump\n"                                               \
      "at 5s: clock w1 drifts +100000ppm   # all its clocks run 10 % fast\n"                                           \
      "may step wall up to 1h   # a search chooses the jump")                                                          \
    X("drift clock-drift rate",                                                                                        \
      "a clock that runs fast or slow 'drifts', in parts per million",                                                 \
      "at 5s: clock w1 drifts +100000ppm   # 10 % fast, until the next drift; the most is 500000ppm\n"                 \
      "may drift up to 500ppm   # a search chooses the rate")                                                          \
    X("monotonic clocks wall-clock realtime",                                                                          \
      "each node has a monotonic and a wall clock; a case says which of them times the leases",                        \
      "case stepped without safe-clock with clock wall\n"                                                              \
      "at 5s: clock w1 drifts +500ppm   # both clocks drift together\n"                                                \
      "at 5s: wall w1 jumps +5s   # a monotonic clock never jumps\n"                                                   \
      "at 5s: suspend w1 for 30s   # its monotonic clock stands still")                                                \
    X("never forbid",                                                                                                  \
      "write what must never be true as 'always: expect not (...)'",                                                   \
      "always: expect not (ledger/x = 3)\n"                                                                            \
      "always: expect not (w1 believes leader and w2 believes leader)   # `holds` is the service's view")              \
    X("invariant assert property safety ensure verify",                                                                \
      "an invariant is a built-in 'rule', which needs no line, or your own 'expect'",                                  \
      "always: expect not (w1 believes leader and w2 believes leader)   # `holds` is the service's view\n"             \
      "at end: expect ledger/x = 3\n"                                                                                  \
      "case usual holds   # checks the built-in rules, such as no-stale-write")                                        \
    X("eventually finally liveness deadline",                                                                          \
      "liveness is an expectation 'at end', or a rule with a deadline",                                                \
      "at end: expect ledger commits w2   # an event: at some time, a write of w2 was stored\n"                        \
      "at end: expect ledger/x = 3\n"                                                                                  \
      "rule takeover \"w2 takes over\"\n"                                                                              \
      "  after w1 crashes within 1m: expect w2 acquires leader")                                                       \
    X("fenced fencing fencing-token",                                                                                  \
      "a store checks fencing tokens in a case with the safeguard 'store-token'",                                      \
      "case fenced with store-token")                                                                                  \
    X("mutual-exclusion exclusion split-brain no-split-brain single-leader one-leader",                                \
      "two holders of a lock break 'single-holder', and two leaders 'single-primary' or 'one-leader-per-term'",        \
      "case strict holds and single-holder   # requires that no two nodes believe at once that they hold it")          \
    X("ntp resync sync-clock",                                                                                         \
      "NTP corrects a clock by a jump, or by slewing it; give the amount",                                             \
      "at 9s: wall w1 jumps -5s\n"                                                                                     \
      "at 9s: clock w2 slews -2s over 10m")                                                                            \
    X("increases increasing decreases monotonically grows",                                                            \
      "the built-in rules 'token-order' and 'no-stale-write' check that tokens grow, and need no line",                \
      "# no line is needed: the built-in rule token-order checks the tokens of grants, no-stale-write of writes\n"     \
      "always: expect ledger.token <= 2   # the highest token that the store has seen\n"                               \
      "at end: expect token leader = 2   # the latest token that was granted")                                         \
    X("exists exist present missing unset null nil",                                                                   \
      "a key that was never written has the value 'none'",                                                             \
      "at end: expect ledger/x != none   # the key exists")                                                            \
    X("unlocked unheld free released nobody",                                                                          \
      "a lock is free if no node holds it",                                                                            \
      "at end: expect no leader among w1 w2   # none of these nodes holds a lock\n"                                    \
      "at end: expect not w1 holds leader")                                                                            \
    X("holders owners",                                                                                                \
      "the rule 'single-holder' allows at most one holder of each lock",                                               \
      "case strict holds and single-holder   # at most one node at a time believes that it holds a lock\n"             \
      "at 13s: expect w2 holds leader")                                                                                \
    X("stonith",                                                                                                       \
      "a node fences another with the step 'power-off'",                                                               \
      "w2.guard: power-off w1")                                                                                        \
    X("disk fsync disk-stall",                                                                                         \
      "the disk of a node can hang, be slow, or be wiped in a crash",                                                  \
      "at 5s: hang-disk w1 for 10s\n"                                                                                  \
      "at 5s: slow-disk w1 by 800ms for 10s\n"                                                                         \
      "at 5s: crash w1 for 2s losing everything")                                                                      \
    X("fault inject nemesis chaos",                                                                                    \
      "a fault follows a time or an event; 'may' leaves the moment to a search",                                       \
      "at 5s: crash w1 for 2s\n"                                                                                       \
      "after w1 acquires leader: pause w1 for 12s\n"                                                                   \
      "may partition")

/* clang-format on */

#endif
