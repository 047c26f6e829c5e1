title: A kill during a merge loses no write
services:
  db: { port: 8000, file: store.mjs, env: { BUG: no-bug } }
timeFrom: ready
workload:
  clients: 3
  operations: 300
  once: 1
  reads: 0
  every: 10
  http:
    put: { path: '/{key}/{value}' }
    read: { path: '/{key}', value: '{value}' }
faults:
  - { at: 0, kill: all, point: 'unlink *.table after unlink *.table' }
  - { at: 4000, heal: true }
recovery: 3000
