title: Clients read their writes and never go back while the ring changes, whoever joins, leaves, is evicted or crashes
why: >-
  Epochs are decided one by one by the owners of the one before, and while a change is pending each operation needs a majority
  of its replicas in both rings. Any host may be hurt at any time, and comes back
source: Lynch, Shvartsman, RAMBO, DISC 2002; Ongaro, Ousterhout, Raft, ATC 2014, §6
seed: 93
swarm:
  nodes: { min: 4, max: 7 }
  majority: false
  faults: [crash, pause, slow, partition, isolate, oneWay, loss, duplicate, reorder, disk, join, leave, dismiss, change]
settings: { suspectAfterTicks: 125, removeAfterTicks: 375, evictAfterTicks: 400, joinPatienceTicks: 300,
  bootLikeServer: on, retireIntervalTicks: 250, maxClockSkewTicks: 500 }
workload: { kind: registers, level: quorum, clients: 4, keys: 4, operations: 250, reads: 1/2, think: 20 }
heal: 3000
converge: 3500
expect: { register: monotonic reads and read your writes, acknowledged-writes: holds, convergence: holds, exact-replicas: holds, ring-agreement: holds }
