title: A replica that slept for longer than tombstones must be kept brings nothing back
why: >-
  src/store/node/repair/tombstone-purge.ts: a tombstone goes when every owner is found alike with it, however old it is, and nobody
  whom this node ever met is missing
source: >-
  Cassandra, gc_grace_seconds; Scylla issue 3560, Automatic protection against resurrection of deleted data, 2018
seed: 42
cluster: { nodes: 5, tokens: 64 }
settings: { removeAfterTicks: 1000000, suspectAfterTicks: 1000000, hintLifeTicks: 300 }
network: { latency: { min: 1, max: 5 } }
faults:
  - { at: 400, operation: { create: plum, value: red } }
  - { at: 400, operation: { create: guava, value: green } }
  - { at: 420, operation: { create: apple, value: blue } }
  - { at: 500, crash: n4, until: 1700 }
  - { at: 550, operation: { delete: plum, by: n3 } }
  - { at: 550, operation: { delete: guava, by: n3 } }
  - { at: 560, operation: { delete: apple, by: n3 } }
  - { at: 600, operation: { create: fig, value: kept } }
heal: 1800
converge: 700
expect: { no-resurrection: holds, convergence: holds }
