title: A ring that is agreed on goes on in the majority alone
why: >-
  src/store/node/ownership/epoch-consensus.ts: who owns the ring is decided by a majority of its owners, so the smaller part owns what it
  owned before, has no quorum of it, and does not answer
source: >-
  Kingsbury, Jepsen: Redis, 2013; DeCandia et al., Dynamo, SOSP 2007, §4.8
seed: 42
cluster: { nodes: 5, consistency: linearizable }
settings: { agreedRing: on, evictAfterTicks: 200 }
network: { latency: { min: 1, max: 5 } }
faults:
  - { at: 400, operation: { put: kiwi, value: old, by: n1 } }
  - { at: 500, partition: [[n1, n3], [n2, n4, n5]], until: 1300 }
  - { at: 1100, operation: { put: kiwi, value: new, by: n5 } }
  - { at: 1200, operation: { read: kiwi, by: n1 } }
heal: 1400
converge: 1200
expect: { register: linearizable, agreed-ring: holds, convergence: holds }
