title: A write that one replica and two keepers have is acknowledged by nobody
why: >-
  src/store/node/replication/hinted-write.ts: what is kept for an absent replica is no copy of it, but for a write that asks to be sloppy
source: DeCandia et al., Dynamo, SOSP 2007, §4.6; Bailis et al., PBS, VLDB 2012
seed: 1
cluster: { nodes: 5 }
settings: { removeAfterTicks: 100000, suspectAfterTicks: 100 }
network: { latency: { min: 1, max: 3 } }
faults:
  - { at: 200, operation: { put: fig, value: kept, by: n1 } }
  - { at: 300, crash: [n2, n3], until: 610 }
  - { at: 500, operation: { put: plum, value: red, by: n1 } }
  - { at: 600, crash: n1, until: 900 }
  - { at: 600, partition: [[n2, n3], [n4, n5]], until: 900 }
  - { at: 750, operation: { read: plum, by: n2 } }
heal: 1000
converge: 700
expect: { register: linearizable, acknowledged-writes: holds, convergence: holds }
