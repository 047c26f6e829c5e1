title: An owner that was put out, and has not heard of it, finds another one to answer with
why: >-
  n5 still takes itself for an owner, and n2, which missed the latest write, answers it: two of the three owners of then,
  but one of those of now
source: >-
  Lynch, Shvartsman, RAMBO, DISC 2002; Das et al., TiDB, VLDB 2020 (regions have epochs)
seed: 42
cluster: { nodes: 5, consistency: linearizable }
settings: { evictAfterTicks: 200, ringIntervalTicks: 100, fenceEpochs: off }
network: { latency: { min: 1, max: 3 } }
faults:
  - { at: 400, operation: { put: fig, value: old, by: n4 } }
  - { at: 500, partition: [[n5], [n1, n3, n4]], until: 1900 }
  - { at: 500, partition: [[n5], [n2]], until: 1600 }
  - { at: 1550, loss: 100%, from: [n1, n4], to: n2, until: 1650 }
  - { at: 1560, operation: { put: fig, value: new, by: n4 } }
  - { at: 1601, operation: { read: fig, by: n5 } }
  - { at: 3300, operation: { read: fig, by: n4 } }
heal: 2000
converge: 1500
expect: { register: broken }
