title: A hint that outlived the tombstone is refused by who has purged it
why: >-
  src/store/node/repair/purge-floors.ts: what was purged leaves a floor, and at or below it nothing is stored under a key that is not held
source: Scylla issue 3560, Hinted handoff can resurrect deleted data; Scylla issue 23712, with tombstone_gc=repair and HH, 2025
seed: 1
cluster: { nodes: 5 }
settings: { removeAfterTicks: 1000000, suspectAfterTicks: 1000000, hintLifeTicks: 300 }
network: { latency: { min: 1, max: 3 } }
faults:
  - { at: 395, partition: [[n3], [n5]], until: 1100 }
  - { at: 399, loss: 100%, from: n1, to: n3, until: 610 }
  - { at: 400, operation: { put: plum, value: red, by: n1 } }
  - { at: 610, clock: { host: n5, drift: 1/100 } }
  - { at: 650, operation: { delete: plum, by: n2 } }
  - { at: 700, operation: { put: fig, value: kept, by: n2 } }
  - { at: 1900, clock: { host: n5, drift: 1/1 } }
heal: 2200
converge: 700
expect: { no-resurrection: holds, acknowledged-writes: holds, convergence: holds }
