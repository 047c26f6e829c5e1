title: Three images keep their writes through kills
services:
  db: { hosts: 3, port: 8000, file: store.mjs, env: { BUG: no-bug, PEERS: '${peers:{address}}' } }
workload:
  tcp: { put: 'SET {key} {value}', read: 'GET {key}' }
swarm: { rounds: 6, failover: 1000, faults: [kill] }
