title: A majority puts out all three replicas of a key, which know nothing of it and go on
why: >-
  Four of seven decide on a ring without n2, n3 and n4, and none of the four ever held the key: they answer that it is not
  there, while its three replicas store what they are asked to
source: >-
  Lynch, Shvartsman, RAMBO, DISC 2002, §5 (configuration upgrade asks a quorum of the old configuration)
seed: 42
cluster: { nodes: 7, consistency: linearizable }
settings: { evictAfterTicks: 200, countOldOwners: off }
network: { latency: { min: 1, max: 5 } }
faults:
  - { at: 400, operation: { put: kiwi, value: old, by: n1 } }
  - { at: 500, partition: [[n2, n3, n4], [n1, n5, n6, n7]], until: 1600 }
  - { at: 1300, operation: { put: kiwi, value: new, by: n2 } }
  - { at: 1500, operation: { read: kiwi, by: n6 } }
  - { at: 3000, operation: { read: kiwi, by: n2 } }
heal: 1700
converge: 1500
expect: { register: broken }
