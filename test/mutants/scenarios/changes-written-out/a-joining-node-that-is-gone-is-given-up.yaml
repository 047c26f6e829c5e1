title: A joining node that crashes for good is given up
why: >-
  No owner is removed for its absence here, so only the end of the change leads back to a ring that is complete
settings: { evictAfterTicks: 0, joinPatienceTicks: 300, stabilizeDelayTicks: 600 }
cluster: { nodes: 5, starts: 0 }
network: { latency: { min: 1, max: 3 } }
# The replicas of fig are n2, n4 and n5; without n5, they are n2, n4 and n1.
faults:
  - { at: 400, operation: { put: fig, value: green, level: linearizable, by: n1 } }
  - { at: 500, join: n5 }
  - { at: 800, crash: n5 }
  - { at: 2200, crash: n2, until: 2500 }
  - { at: 2300, operation: { read: fig, level: linearizable, by: n1, answer: ok } }
heal: { at: 3200, play: false }
converge: 200
expect: { expected-answers: holds, exact-replicas: holds, agreed-ring: holds }
