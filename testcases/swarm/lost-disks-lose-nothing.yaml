title: Disks that are lost or put into another host lose nothing that was acknowledged
why: >-
  Fewer disks are lost than a write has copies when it is acknowledged. A host with an empty disk comes back as another
  member, and gets its keys from those that have them
source: Michael et al., Recovering shared objects without stable storage, DISC 2017
seed: 59
cluster: { nodes: 6, replicas: 5, introducers: [n1, n2, n3] }
swarm:
  faults: [lost, swapped, rot, crash, pause, loss, duplicate, reorder, latency, clock, disk]
settings: { suspectAfterTicks: 75, removeAfterTicks: 375, evictAfterTicks: 500, joinPatienceTicks: 300,
  bootLikeServer: on, retireIntervalTicks: 250, maxClockSkewTicks: 500 }
workload: { kind: registers, clients: 4, keys: 8, operations: 300, think: 15 }
heal: 2500
converge: 4000
expect:
  acknowledged-writes: holds
  convergence: holds
  exact-replicas: holds
  unique-versions: holds
  one-outcome: holds
