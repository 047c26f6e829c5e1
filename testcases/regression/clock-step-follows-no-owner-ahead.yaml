title: A step of the system clocks moves no node to an owner that was already ahead
why: >-
  Two owners have slept, and serve with their own time. The third is ahead of them, which must not make a step look like a suspension
source: clock_gettime(2), CLOCK_MONOTONIC
cluster: { nodes: 3 }
settings: { runLikeServer: on, expectedOwners: 3, maxClockSkewTicks: 2000, evictAfterTicks: 0, suspectAfterTicks: 20000, removeAfterTicks: 90000 }
end: 19000
expect: { expected-reads: holds }
faults:
  - { at: 2900, partition: [[n1, n2], [n3]], until: 13100 }
  - { at: 3000, clock: { host: [n1, n2], freeze: true }, until: 11000 }
  - { at: 3000, pause: [n1, n2], until: 11000 }
  - { at: 12500, operation: { put: a, value: v, ttl: 7000, by: n1 } }
  - { at: 13000, partition: [[n1, n3], [n2]], until: 16000 }
  - { at: 14000, clock: { host: all, step: 60000 } }
  - { at: 18000, operation: { read: a, expect: v, by: n1 } }
