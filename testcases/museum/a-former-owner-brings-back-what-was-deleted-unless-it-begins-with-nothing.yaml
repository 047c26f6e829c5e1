title: Who was no owner for a time begins with nothing
why: >-
  src/store/node/ownership/ownership.ts: n5 finds that it was no owner in between, and forgets all that it held before it asks
  to be one again
source: >-
  After Scylla issue 23712
seed: 42
cluster: { nodes: 5 }
settings: { evictAfterTicks: 200, hintLifeTicks: 300, purgeFloor: off }
network: { latency: { min: 1, max: 5 } }
faults:
  - { at: 400, operation: { create: fig, value: green } }
  - { at: 400, operation: { create: plum, value: kept } }
  - { at: 500, crash: n5, until: 2600 }
  - { at: 1100, operation: { delete: fig, by: n3 } }
heal: 2700
converge: 1000
expect: { no-resurrection: holds, agreed-ring: holds, convergence: holds }
