title: One of three nodes is down for long, and serves with a second one when the third has failed
why: >-
  Automatic removal stops at the replication factor. In a ring of n1 and n2, the failure of n2 would leave no quorum, and no majority that
  could let n3 in again
source: DeCandia et al., Dynamo, SOSP 2007, §4.8
cluster: { nodes: 3, introducers: [n1, n2, n3] }
swarm: { faults: [duplicate, reorder, pause], most: 2, loss: 3%, latency: { min: 1, max: 8 } }
settings: { evictAfterTicks: 300 }
workload: { kind: registers, level: linearizable, clients: 2, keys: 4, operations: 100, think: 50 }
faults:
  - { at: 400, crash: n3 }
  - { at: 1990, crash: n2 }
  - { at: 2001, crash: n2 }
heal: 2000
converge: 2000
expect: { ring-agreement: holds, agreed-ring: holds, acknowledged-writes: holds, register: linearizable }
