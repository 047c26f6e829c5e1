title: A go-on takes effect although its node has missed several decisions about the ring
why: >-
  Two owners are cut off while a change is halted, resumed and halted again. The last go-on may reach one of them at the moment of the
  heal. The operator does not repeat an action that was accepted, so a dropped one would leave the change halted for ever
source: Ongaro, Ousterhout, Raft, ATC 2014, §8
seed: 3
cluster: { nodes: 6 }
swarm: { faults: [duplicate, reorder, pause], most: 2, loss: 3%, latency: { min: 1, max: 8 } }
settings: { stabilizeDelayTicks: 1500, joinPatienceTicks: 100000,
  bootLikeServer: on, retireIntervalTicks: 250, maxClockSkewTicks: 500 }
workload: { kind: registers, level: linearizable, clients: 1, keys: 3, operations: 10 }
faults:
  - { at: 500, join: n6 }
  - { at: 900, partition: [[n1, n2, n3, n6], [n4, n5]] }
  - { at: 1000, change: halt }
  - { at: 1600, change: go-on }
  - { at: 2200, change: halt }
heal: 3000
# Offers are staggered, so the handover and the dropping of surplus copies can each take two steps of stabilizeDelayTicks.
converge: 6500
expect: { ring-agreement: holds, agreed-ring: holds, convergence: holds }
