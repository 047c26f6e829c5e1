title: Values that a node writes right after a suspension live for their whole time
why: >-
  Its monotonic clock has stood still for less than the tolerated skew. The third owner is down, so no majority can correct it.
  The node refuses the write that has waited for it, and takes the missed time from its peer
source: clock_gettime(2), CLOCK_MONOTONIC
cluster: { nodes: 3 }
settings: { runLikeServer: on, expectedOwners: 3, maxClockSkewTicks: 2000, evictAfterTicks: 0, suspectAfterTicks: 2000, removeAfterTicks: 9000 }
faults:
  - { at: 2900, operation: { put: waiting, value: kept, by: n2 } }
  - { at: 3000, crash: n3, until: 5500 }
  - { at: 3100, clock: { host: n1, freeze: true }, until: 3500 }
  - { at: 3100, pause: n1, until: 3500 }
  - { at: 3490, operation: { put: waiting, value: kept, ttl: 350, by: n1 } }
  - { at: 3780, operation: { read: waiting, expect: kept, by: n2 } }
  - { at: 4500, operation: { put: later, value: fresh, ttl: 350, by: n1 } }
  - { at: 4750, operation: { read: later, expect: fresh, by: n2 } }
heal: 5500
converge: 1500
expect: { expected-reads: holds }
