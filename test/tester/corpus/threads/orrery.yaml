title: A threaded store is linearizable through rounds of faults
services:
  db: { port: 8000, command: ./threads no-bug 8000 }
workload:
  tcp: { put: 'SET {key} {value}', read: 'GET {key}' }
swarm: { rounds: 6 }
expect: { register: linearizable }
