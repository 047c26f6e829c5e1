title: A store with a snapshot keeps its writes through kills
services:
  db: { port: 8000, command: ./snapshots no-bug }
workload:
  tcp: { put: 'SET {key} {value}', read: 'GET {key}' }
swarm: { rounds: 6, faults: [kill] }
