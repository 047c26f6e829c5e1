title: A replica that restarts after a purge holds the same versions as the others
services:
  db:
    hosts: 3
    port: 8000
    command: node store.mjs
    env: { BUG: no-bug }
    actions: { purge: 'curl -sf -X POST http://localhost:8000/purge' }
    state: curl -sf http://localhost:8000/state
timeFrom: ready
workload: { kind: registers, every: 100, operations: 30 }
faults:
  - { at: 1500, action: purge, host: db1 }
  - { at: 2500, kill: db2, until: 2600 }
  - { at: 3000, heal: true }
recovery: 3000
