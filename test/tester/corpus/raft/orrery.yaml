title: A Raft store is linearizable through rounds of faults
services:
  raft:
    hosts: 3
    port: 8000
    command: ./raft --id ${index} --peers ${peers:{address}} --bug no-bug
    ready: { path: /raft/health }
workload:
  http:
    read: { path: '/{key}', value: '{value}' }
    put: { path: '/{key}', body: '{value}', refused: { status: 503 } }
swarm: { rounds: 6 }
expect: { register: linearizable }
