title: SQLite keeps each committed write
why: With synchronous = NORMAL in sqlite.mjs, a power failure loses the latest commits.
source: The setting synchronous in the manual of SQLite
services:
  db: { command: node sqlite.mjs, port: 8000 }
workload: { kind: registers }
swarm: { rounds: 3, faults: [kill, crash] }
expect: { acknowledged-writes: holds }
