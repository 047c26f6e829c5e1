title: A store starts after a kill and a power failure
services:
  db: { port: 8000, file: store.mjs, env: { BUG: no-bug } }
timeFrom: ready
workload:
  clients: 1
  reads: 0
  every: 500
  tcp:
    put: { send: '{key} {value}', ok: { body: OK } }
    read: { send: '{key}', value: '{value}', missing: { body: not found } }
faults:
  - { at: 100, until: 1000, kill: all, point: write wal.log }
  - { at: 1000, crash: all, point: sync wal.log, unsynced: metadata }
  - { at: 3000, heal: true }
recovery: 3000
