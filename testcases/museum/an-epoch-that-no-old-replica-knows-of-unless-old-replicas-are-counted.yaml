title: A change waits until enough replicas of each range know of it and have handed over
why: >-
  src/store/node/ownership/ring-leader.ts: a change is completed when N − W + 1 old replicas of each range have handed over; until then
  each operation needs a quorum of both rings, and this one has none
source: >-
  Lynch, Shvartsman, RAMBO, DISC 2002, §5 (configuration upgrade asks a quorum of the old configuration)
seed: 42
cluster: { nodes: 7, consistency: linearizable }
settings: { evictAfterTicks: 200 }
network: { latency: { min: 1, max: 5 } }
faults:
  - { at: 400, operation: { put: kiwi, value: old, by: n1 } }
  - { at: 500, partition: [[n2, n3, n4], [n1, n5, n6, n7]], until: 1600 }
  - { at: 1300, operation: { put: kiwi, value: new, by: n2 } }
  - { at: 1500, operation: { read: kiwi, by: n6 } }
  - { at: 3000, operation: { read: kiwi, by: n2 } }
heal: 1700
converge: 1500
expect: { register: linearizable, acknowledged-writes: holds, agreed-ring: holds, convergence: holds }
