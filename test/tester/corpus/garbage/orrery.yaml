title: A store that compacts its dead records keeps its writes through kills
services:
  db: { port: 8000, command: ./garbage no-bug }
workload:
  tcp: { put: 'SET {key} {value}', read: 'GET {key}' }
swarm: { rounds: 6, faults: [kill] }
