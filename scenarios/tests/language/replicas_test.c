/* SPDX-License-Identifier: MIT
 *
 * replicas_test.c - the plan of a server with replicas is what model/plan/replica_plan.h says.
 */
#include <stdio.h>
#include <string.h>

#include "scenarios/tests/language/compiling.h"
#include "sim/tests/test.h"

static const char world[] = "fencepost 2\n"
                            "server db replicas 3 keepalive 1m\n"
                            "store docs at db\n"
                            "table orders at db\n"
                            "node app\n"
                            "app:\n"
                            "  insert orders/7 n 1\n"
                            "  write docs/a 1\n"
                            "db.1.agent: power-off db.3\n"
                            "db.2: stop\n";

static const char *thread_name(const struct compiled *c, uint32_t thread)
{
    return name(c, c->sim.threads[thread].name);
}

static const struct instr *step_of(const struct compiled *c, enum op op)
{
    static const struct instr none;
    for (uint32_t i = c == NULL ? 0 : c->model.n_code; i-- > 0;)
        if (c->model.code[i].op == op)
            return &c->model.code[i];
    test_failed(__FILE__, __LINE__, "no step has op %d", op);
    return &none;
}

TEST("a replica is one process with a thread for each store and table, and the services of replicas follow each other")
{
    const struct compiled *c = plan_behind(world, "");
    if (c == NULL)
        return;
    const struct model_plan *p = &c->model;
    const struct replica_plan *second = &p->replicas[1];
    uint16_t thread = p->services[second->service].thread;
    CHECK_EQ(p->replica_sets[0].services, 3);
    CHECK_EQ(second->service, p->replicas[0].service + 3);
    CHECK_EQ(p->tables[0].service, p->replicas[0].service + 2);
    CHECK_EQ(c->sim.processes[c->sim.threads[thread].process].threads, 4);
    CHECK_STR(thread_name(c, thread + 1u), "db.2.apply");
    CHECK_STR(thread_name(c, thread + 3u), "orders.2");
    CHECK_EQ(p->services[second->service + 2].replica, 2);
    CHECK_EQ(p->servers[second->server].service, second->service + 2);
    CHECK_EQ(p->servers[second->server].keepalive, 60 * NS_PER_S);
    CHECK_STR(name(c, p->servers[second->server].name), "db");
    CHECK_STR(thread_name(c, p->services[second->power].thread), "db.2.power");
    CHECK_STR(thread_name(c, c->sim.processes[second->programs].first_thread), "db.2");
    CHECK_STR(name(c, p->identity[second->programs]), "db.2");
    CHECK_EQ(p->replicas[2].programs, NONE16);
    CHECK_EQ(c->sim.n_conns, 2 * p->n_clients * p->n_services + 9);
    CHECK_EQ(c->sim.n_calls, p->calls + replica_flights(p));
}

TEST("the user's options win over a protocol's in each case, and its threads keep no run going")
{
    static const char text[] = "fencepost 2\ncase plain\ncase mongo\n"
                               "server db raft replicas 3 election-timeout 1s lag 2s\n  [mongo] async reads early\n"
                               "node app\napp: ping db\n";
    for (uint32_t i = 0; i < 2; i++) {
        const struct compiled *c = plan_of(text, i);
        if (c == NULL)
            return;
        const struct replica_set *set = c->model.replica_sets;
        CHECK_EQ(set->sync, i == 0 ? SYNC_QUORUM : 0);
        CHECK_EQ(set->reads, i == 0 ? READS_CHECKED : READS_EARLY);
        CHECK(set->restart_standby && set->has_protocol && set->lag == 2 * NS_PER_S);
        CHECK(!c->model.clients[0].background && c->model.clients[3].background && !c->model.endless);
        CHECK(step_of(c, OP_PROMOTE)->origin != 0);
    }
}

TEST("one line puts the tables of a lock or a queue on replicas, whose programs can use them too")
{
    const struct compiled *c = plan_of("fencepost 2\nserver postgres patroni replicas 3\nqueue jobs river\n"
                                       "store cache replicas 2\nlock x redis-nx host cache\nnode w\n"
                                       "w, postgres.2:\n  acquire x\n  claim jobs as job\n  write cache.2 1\n"
                                       "at 1s: expect not postgres.2 holds x and cache.2 = 1 and cache.2.term = 1\n",
                                       0);
    for (uint32_t i = 0; c != NULL && i < c->model.n_tables; i++)
        CHECK_EQ(c->model.services[c->model.tables[i].service].replica != 0,
                 strcmp(name(c, c->model.tables[i].name), "postgres.keys") != 0);
}

TEST("a case called fence-first does not choose the lines of a protocol")
{
    static const char text[] = "fencepost 2\ncase fence-first without fence-first\ncase other with fence-first\n"
                               "server db patroni replicas 2\nnode app\napp: ping db\n";
    for (uint32_t i = 0; i < 2; i++) {
        const struct compiled *c = plan_of(text, i);
        CHECK(c != NULL && (c->model.replicas[0].power != NONE16) == (i == 1));
    }
}

TEST("steps and expectations carry the replica that they name")
{
    const struct compiled *c = plan_behind(world, "app.two:\n"
                                                  "  ping db as r\n"
                                                  "  promote [r] losing unapplied token r.token + 1 within 1s\n"
                                                  "  attach db.1 to db.3\n"
                                                  "  configure db.2 without [r.source]\n"
                                                  "  connect db.2\n"
                                                  "  read orders.3/7\n"
                                                  "  read docs.2/[me]\n"
                                                  "at 1s: expect orders.2/7.n = 1\n");
    const struct instr *ping = step_of(c, OP_PING), *promote = step_of(c, OP_PROMOTE);
    CHECK(instr_replica_mode(ping) == REPLICA_BY_NAME && ping->replica == 1 && ping->var == 0);
    CHECK(promote->replica == 0 && instr_replica_mode(promote) == REPLICA_LOSING_UNAPPLIED &&
          promote->within == NS_PER_S);
    CHECK(c != NULL && c->model.exprs[instr_token_expr(promote)].arg == 1 + REPLICA_TOKEN);
    CHECK(step_of(c, OP_ATTACH)->replica == 1 && instr_other_replica(step_of(c, OP_ATTACH)) == 3);
    CHECK(instr_replica_mode(step_of(c, OP_CONFIGURE)) == REPLICA_WITHOUT && step_of(c, OP_CONFIGURE)->expr != NONE32);
    CHECK_EQ(step_of(c, OP_CONNECT)->replica, 2);
    CHECK_EQ(step_of(c, OP_GET)->replica, 3);
    CHECK_EQ(step_of(c, OP_READ)->replica, 2);
    CHECK_EQ(step_of(c, OP_POWER_OFF)->duration, NS_NEVER);
    CHECK(c != NULL && first_op(last_expectation(c))->code == EX_CELL && first_op(last_expectation(c))->tag == 2);
}

/* The processes of the first fault, a bit each. */
static uint32_t struck(const struct compiled *c)
{
    uint32_t bits = 0;
    for (uint32_t i = 0; i < c->sim.faults[0].a.n; i++)
        bits |= UINT32_C(1) << c->sim.ids[c->sim.faults[0].a.first + i];
    return bits;
}

TEST("a fault on replicas hits what its name means, and reads back as the same fault")
{
    static const struct {
        const char *written, *said;
    } rows[] = {{"crash db", "crash db.1 db.2 db.3"},
                {"crash db.*", "crash db.1 db.2 db.3"},
                {"crash orders", "crash db.1.database db.2.database db.3"},
                {"crash db.1.programs orders.1", "crash db.1"},
                {"crash db.1.database", "crash db.1.database"},
                {"crash db.2.programs", "crash db.2.programs"},
                {"crash db.1.power", "crash db.1.power"},
                {"pause db.1.agent", "pause db.1.agent"},
                {"pause db.2.apply", "pause db.2.apply"},
                {"suspend db", "suspend db.1 db.2 db.3"},
                {"slow db.1 by 1s", "slow db.1 by 1s"},
                {"restore db to 0s", "restore db.1 db.2 db.3 to 0s"},
                {"drop orders.1 -> db.2", "drop db.1.database -> db.2"}};
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        char line[120], said[80] = "";
        (void)snprintf(line, sizeof line, "at 1s: %s\n", rows[i].written);
        const struct compiled *c = plan_behind(world, line);
        if (c == NULL)
            continue;
        uint32_t first = struck(c);
        fault_text(&c->sim, c->sim.faults, said, sizeof said);
        CHECK_STR(said, rows[i].said);
        (void)snprintf(line, sizeof line, "at 1s: %s\n", said);
        c = plan_behind(world, line);
        CHECK(c != NULL && struck(c) == first);
    }
}

TEST("a link that names a server joins the machines of all its replicas")
{
    const struct compiled *c = plan_behind(world, "net app -> db delay 5ms\nnet db.1 - db.2 delay 9ms\n");
    CHECK(c != NULL && c->sim.n_links == 5);
}
