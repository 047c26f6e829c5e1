title: One of three nodes is down for long, and serves with a second one when the third has failed
why: >-
  Automatic removal stops at the replication factor. In a ring of n1 and n2, the failure of n2 would leave no quorum, and no majority that
  could let n3 in again
source: DeCandia et al., Dynamo, SOSP 2007, §4.8
cluster: { nodes: 3, introducers: [n1, n2, n3] }
swarm: { faults: [duplicate], most: 2, loss: 0%, latency: { min: 1, max: 5 } }
settings: { evictAfterTicks: 300, bootLikeServer: on, retireIntervalTicks: 250, maxClockSkewTicks: 500 }
workload: { kind: registers, level: linearizable, clients: 2, keys: 4, operations: 60, think: 20, start: 2500 }
faults:
  - { at: 400, crash: n3, until: 2000 }
  - { at: 1990, crash: n2 }
heal: 3500
converge: 1500
expect: { bounded-stall: holds, ring-agreement: holds, agreed-ring: holds, acknowledged-writes: holds, register: linearizable }
