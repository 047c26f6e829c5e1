title: Transactions of PostgreSQL at SERIALIZABLE have no anomaly
why: At REPEATABLE READ the same load shows write skew.
source: The isolation levels of docs/reference/histories.md
services:
  db: { use: postgres, init: tables.sql }
workload: { adapter: postgres.js, kind: list-append, env: { ISOLATION: SERIALIZABLE } }
swarm: { rounds: 6 }
expect: { txn-list-append: serializable }
