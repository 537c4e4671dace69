// SPDX-License-Identifier: MIT
// ways.cjs WAY: the same as ways.py, for Node's pg.
const { Client, Pool } = require("pg");

const wait = (when) => new Promise((resolve) => setTimeout(resolve, process.env.WHEN === when ? 5000 : 0));

const ways = {
  pg_parameters: (db) => db.query("UPDATE t SET d = $1", [1]),
  pg_row_limit: (db) => db.query({ text: "UPDATE t SET d = $1 RETURNING d", values: [1], rows: 1 }),
  async pg_named_statement_in_a_transaction(db) {
    await db.query("BEGIN");
    for (const value of [5, 1]) await db.query({ name: "store", text: "SELECT store($1)", values: [value] });
    await db.query("COMMIT");
  },
  async pg_pool() {
    const pool = new Pool();
    await Promise.all([pool.query("SELECT repeat('x', 50000)"), pool.query("UPDATE t SET d = $1", [1])]);
    await pool.end();
  },
};

async function main(way) {
  const db = new Client();
  await db.connect();
  await db.query("UPDATE lease SET token = $1", [1]);
  console.log(JSON.stringify({ token: 1, msg: "lease acquired" }));
  await wait("late");
  await way(db);
  await wait("early");
  console.log("wrote 1");
  await db.end();
}

if (process.argv.length > 2) main(ways[process.argv[2]]);
else for (const name of Object.keys(ways)) console.log(name, "postgres");
