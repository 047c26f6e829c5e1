title: Three servers of Orrery's own store are linearizable through rounds of faults
why: This is the real server, with its gRPC, its HTTP and its files, and not the simulated node.
source: The guarantees of docs/store/consistency.md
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
    put: { path: '/kv/{key}?level=linearizable', body: { value: '{value}' } }
swarm: { rounds: 6 }
expect: { register: linearizable }
