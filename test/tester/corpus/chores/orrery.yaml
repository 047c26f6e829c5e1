title: A store survives crashes during its compaction and its periodic save
services:
  db:
    port: 8000
    command: node store.mjs
    env: { BUG: no-bug }
    actions: { compact: 'curl -sf -X POST http://localhost:8000/compact' }
workload: { kind: registers }
swarm: { rounds: 3, faults: [kill, crash] }
