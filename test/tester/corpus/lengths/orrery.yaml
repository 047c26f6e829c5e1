title: A store that checks the length of its log survives kills and power failures
services:
  db: { port: 8000, file: store.mjs, env: { BUG: no-bug } }
workload:
  tcp: { put: '{key} {value}', read: '{key}' }
swarm: { rounds: 6, faults: [kill, crash] }
