title: A quorum store is linearizable through rounds of faults
services:
  db: { hosts: 3, port: 8000, file: store.mjs, env: { BUG: no-bug, PEERS: '${peers:{address}}' } }
workload: { kind: registers }
swarm: { rounds: 6, faults: [crash, kill, pause, partition, disk, full, skew] }
expect: { register: linearizable }
