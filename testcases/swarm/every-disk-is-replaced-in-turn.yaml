title: Three hosts lose their disks one after the other, and the ring keeps three owners that are up
why: >-
  This is a rolling restart of nodes that keep their data in memory. Each new node replaces the dead owner at its address. If it only
  joined, half of the owners would be dead after the second restart, and the ring could never change again
source: Michael et al., Recovering shared objects without stable storage, DISC 2017
cluster: { nodes: 3, introducers: [n1, n2, n3] }
swarm: { faults: [duplicate, reorder, pause], most: 2, loss: 3%, latency: { min: 1, max: 8 } }
settings: { evictAfterTicks: 0, bootLikeServer: on, retireIntervalTicks: 250, maxClockSkewTicks: 500 }
workload: { kind: registers, level: linearizable, clients: 2, keys: 20, operations: 150, think: 70 }
faults:
  - { at: 500, restart: n2, disk: lost }
  - { at: 3500, restart: n1, disk: lost }
  - { at: 6500, restart: n3, disk: lost }
heal: 6600
converge: 2500
expect: { ring-agreement: holds, agreed-ring: holds, acknowledged-writes: holds, register: linearizable, exact-replicas: holds }
