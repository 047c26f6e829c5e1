title: Nodes serve right after a step of the system clocks, although an owner is down
why: >-
  An owner that was silent before the step cannot tell it from a suspension, so no node waits for it
source: clock_gettime(2), CLOCK_MONOTONIC
cluster: { nodes: 3 }
settings: { runLikeServer: on, expectedOwners: 3, maxClockSkewTicks: 2000, evictAfterTicks: 0, suspectAfterTicks: 20000, removeAfterTicks: 90000 }
end: 7000
expect: { expected-reads: holds }
faults:
  - { at: 2900, operation: { put: a, value: v, by: n1 } }
  - { at: 3000, crash: n3 }
  - { at: 5000, clock: { host: all, step: 150 } }
  - { at: 5060, operation: { read: a, expect: v, by: n1 } }
