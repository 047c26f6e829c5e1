title: Replicas with a capacity never answer with a value that was overwritten or deleted, while nodes fail, join and leave
why: >-
  A replica answers for a missing key with its eviction floor, which outranks the old value of a replica that missed a
  write. The floor is handed over with the records. Some keys are hot, so that replicas evict different ones
source: Groce et al., Swarm testing, ISSTA 2012
seed: 1
swarm:
  nodes: { min: 3, max: 6 }
  majority: false
  faults: [crash, pause, slow, partition, isolate, oneWay, loss, duplicate, reorder, disk, join, leave, dismiss, change]
settings: { capacityEntries: 6, suspectAfterTicks: 125, removeAfterTicks: 375,
  evictAfterTicks: 400, joinPatienceTicks: 300, bootLikeServer: on, retireIntervalTicks: 250, maxClockSkewTicks: 500 }
workload: { kind: crud, clients: 4, keys: 14, operations: 500, reads: 1/2, think: 20 }
heal: 3000
converge: 3500
expect: { staleness: holds, ring-agreement: holds }
