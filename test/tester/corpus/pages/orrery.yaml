title: A store in a single file keeps its writes through kills and power failures
services:
  db: { port: 8000, command: ./pages no-bug }
workload:
  tcp: { put: 'SET {key} {value}', read: 'GET {key}' }
swarm: { rounds: 6, faults: [kill, crash] }
