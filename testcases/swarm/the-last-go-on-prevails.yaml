title: After an accepted go-on, a change ends, whichever nodes got the halts and go-ons before it
why: >-
  The heal sends a last go-on to a random node, which may be outside the ring, while halts may still be undecided. The go-on must prevail
  over all of them. A node that has missed the latest decisions must catch up or report an error
source: the failure of swarm/leases under seed 63454
swarm:
  nodes: { min: 5, max: 6 }
  majority: false
  loss: 10%
  faults: [crash, pause, slow, partition, isolate, oneWay, loss, reorder, disk, join, change]
settings: { stabilizeDelayTicks: 500, joinPatienceTicks: 300, evictAfterTicks: 400, suspectAfterTicks: 125, removeAfterTicks: 375,
  bootLikeServer: on, retireIntervalTicks: 250, maxClockSkewTicks: 500 }
workload: { kind: registers, level: linearizable, clients: 1, keys: 3, operations: 10 }
faults:
  - { at: 900, leave: n2 }
  - { at: 1200, change: go-on }
  - { at: 1250, change: halt }
  - { at: 1300, change: go-on }
  - { at: 1350, change: halt }
  - { at: 1420, change: go-on }
  - { at: 1480, change: halt }
heal: 1500
converge: 6000
expect: { ring-agreement: holds, convergence: holds, agreed-ring: holds }
