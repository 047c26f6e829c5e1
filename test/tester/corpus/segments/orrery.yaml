title: A store with segments is linearizable through rounds of faults
services:
  db: { port: 8000, command: ./segments no-bug }
workload:
  tcp: { put: 'SET {key} {value}', read: 'GET {key}', delete: 'DEL {key}' }
swarm: { rounds: 6 }
expect: { register: linearizable }
