title: Reads and writes are linearizable when their queries go to a majority first, as on real nodes
why: >-
  To a replica that is not asked, the query is a lost message. It is asked when another is late, and whenever the ring changes
source: Attiya, Bar-Noy, Dolev, JACM 1995
seed: 91
swarm:
  nodes: { min: 4, max: 7 }
  majority: false
  faults: [crash, pause, slow, partition, isolate, oneWay, loss, duplicate, reorder, disk, join, leave, dismiss, change]
settings: { suspectAfterTicks: 125, removeAfterTicks: 375, evictAfterTicks: 400, joinPatienceTicks: 300, queryAsksAll: false,
  bootLikeServer: on, retireIntervalTicks: 250, maxClockSkewTicks: 500 }
workload: { kind: registers, level: linearizable, clients: 4, keys: 4, operations: 250, reads: 1/2, think: 20 }
heal: 3000
converge: 3500
expect: { register: linearizable, acknowledged-writes: holds, convergence: holds, exact-replicas: holds, ring-agreement: holds }
