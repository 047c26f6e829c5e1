title: Three servers of Orrery's own store are linearizable through full stops, a lost disk and wrong clocks
why: A node with an empty disk must not found a cluster that denies the keys, and no wrong clock may end a value's life.
source: The guarantees of docs/store/operations.md
services:
  node:
    hosts: 3
    port: 5001
    command: >-
      node ../../../dist/application.cjs serve --data data --storage log --insecure
      --listen 0.0.0.0:5001 --advertise ${host}:5001 --join ${peers:{host}:5001} --expect-nodes 3
    ready: { path: /ready }
workload:
  http:
    read: { path: '/kv/{key}?level=linearizable', value: value }
    put: { path: '/kv/{key}?level=linearizable&ttl_ms=600000', body: { value: '{value}' } }
# Rounds could lose a second disk before the first is replaced, and then the store waits for an operator.
timeFrom: ready
faults:
  - { at: 6000, crash: node1, disk: lost, until: 7000 }
swarm: { rounds: 6, faults: [crash, kill, partition, skew] }
expect: { register: linearizable }
