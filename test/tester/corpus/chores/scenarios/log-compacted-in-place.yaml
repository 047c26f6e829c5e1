title: A store keeps its writes if it is killed during a compaction
services:
  db:
    port: 8000
    command: node store.mjs
    env: { BUG: no-bug }
    actions: { compact: 'curl -sf -X POST http://localhost:8000/compact' }
timeFrom: ready
workload: { kind: registers, every: 100, operations: 30 }
faults:
  - { at: 1500, kill: all, point: [truncate log after write log, create log.new after write log] }
  - { at: 1501, action: compact, host: db1 }
  - { at: 3000, heal: true }
recovery: 3000
