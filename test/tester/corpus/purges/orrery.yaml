title: Replicas hold the same versions after purges and kills
services:
  db:
    hosts: 3
    port: 8000
    command: node store.mjs
    env: { BUG: no-bug }
    actions: { purge: 'curl -sf -X POST http://localhost:8000/purge' }
    state: curl -sf http://localhost:8000/state
workload: { kind: registers }
swarm: { rounds: 3, failover: 1000, faults: [kill] }
