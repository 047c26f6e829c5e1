title: An overwrite wins although the store has started with an empty log
services:
  db: { port: 8000, file: store.mjs, env: { BUG: no-bug } }
timeFrom: ready
workload:
  clients: 1
  operations: 49
  once: 1
  reads: 0
  every: 10
  http:
    put: { path: '/{key}/{value}' }
    read: { path: '/{key}', value: '{value}' }
faults:
  # With this key, the log has 50 keys and becomes a table.
  - { at: 1500, operation: { put: x, value: a, by: db1, workload: true } }
  - { at: 1600, kill: db1, until: 1700 }
  - { at: 2000, operation: { put: x, value: b, by: db1, workload: true } }
  - { at: 2200, kill: db1, until: 2300 }
recovery: 3000
