title: A store that merges its tables keeps its writes through kills and power failures
services:
  db: { port: 8000, file: store.mjs, env: { BUG: no-bug } }
workload: { http: { put: { path: '/{key}/{value}' }, read: { path: '/{key}' } } }
swarm: { rounds: 6, faults: [kill, crash] }
