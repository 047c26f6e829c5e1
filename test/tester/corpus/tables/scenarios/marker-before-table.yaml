title: A power failure that keeps a part of the unsynced data loses no write
services:
  db: { port: 8000, file: store.mjs, env: { BUG: no-bug } }
timeFrom: ready
workload: { clients: 3, once: 1, reads: 0, every: 100 }
faults:
  - { at: 1000, crash: db1, until: 1200 }
recovery: 3000
