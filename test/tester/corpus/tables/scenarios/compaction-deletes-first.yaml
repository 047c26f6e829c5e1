title: A power failure during a compaction loses no write
services:
  db: { port: 8000, file: store.mjs, env: { BUG: no-bug } }
timeFrom: ready
workload: { clients: 3, operations: 60, once: 1, reads: 0, every: 100 }
faults:
  - { at: 0, aim: { rename: db1 }, do: crash, for: 100 }
recovery: 3000
