title: A go-on that is sent to a node outside the ring prevails over an earlier halt that is not decided yet
why: >-
  The halt waits while no majority can vote. Node 5 waits to join, and has not heard of the halt. If the halt overtook the go-on, the change
  would stay paused for ever
source: written after the failure of swarm/leases under seed 63454
seed: 26
cluster: { nodes: 5 }
settings: { joinPatienceTicks: 100000, stabilizeDelayTicks: 800, removeAfterTicks: 100000 }
network: { latency: { min: 1, max: 3 } }
faults:
  - { at: 300, operation: { put: k0, value: a, level: linearizable, by: n1 } }
  - { at: 700, leave: n2 }
  - { at: 900, join: n5 }
  - { at: 1100, disk: { host: n2, stall: true }, until: 1500 }
  - { at: 1100, disk: { host: n4, stall: true }, until: 1500 }
  - { at: 1200, change: go-on }
  - { at: 1250, change: halt }
heal: 1500
converge: 6500
expect: { ring-agreement: holds, convergence: holds, acknowledged-writes: holds }
