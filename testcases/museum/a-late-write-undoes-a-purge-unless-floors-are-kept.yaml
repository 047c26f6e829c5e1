title: A write that was late for longer than its tombstone lived is refused
why: >-
  src/store/node/repair/purge-floors.ts: what was purged is remembered as a floor of its slice, and under a key that is not held
  nothing at or below it is stored
source: Scylla issue 23712, Potential data resurrection with tombstone_gc=repair and HH, 2025
seed: 41
cluster: { nodes: 5, tokens: 64 }
settings: { removeAfterTicks: 1000000, suspectAfterTicks: 1000000, hintLifeTicks: 400 }
faults:
  - { at: 405, packet: { from: n2, to: n4, sent: 410, late: 1300 } }
  - { at: 410, operation: { put: plum, value: red, by: n2 } }
  - { at: 450, operation: { delete: plum, by: n3 } }
  - { at: 600, operation: { create: fig, value: kept } }
heal: 1800
converge: 700
expect: { no-resurrection: holds, convergence: holds }
