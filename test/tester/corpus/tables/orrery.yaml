title: A store with tables keeps its writes through rounds of faults
services:
  db: { port: 8000, file: store.mjs, env: { BUG: no-bug } }
workload: { kind: registers }
swarm: { rounds: 6 }
