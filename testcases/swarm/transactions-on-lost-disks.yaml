title: Transactions on lists are strict-serializable while disks rot, are lost, swapped, copied or put back from a backup
why: >-
  A replica that may lack what it acknowledged is silent until it has learned it again, so every compare-and-set of a
  transaction stays linearizable
source: Michael et al., Recovering shared objects without stable storage, DISC 2017
seed: 1
cluster: { nodes: 5, replicas: 5, tokens: 4, introducers: [n1, n2, n3] }
swarm: { latency: { min: 1, max: 5 }, most: 1, faults: [rot, lost, swapped, older, copied, crash, loss, clock] }
settings: { suspectAfterTicks: 125, removeAfterTicks: 375, evictAfterTicks: 500, joinPatienceTicks: 300, queryAsksAll: false,
  retireIntervalTicks: 50, maxClockSkewTicks: 500, bootLikeServer: on }
workload: { kind: list-append, clients: 4, keys: 4, reads: 1/2, think: 30, operations: 500, timeout: 400, retries: 1 }
heal: 1500
converge: 3600
expect: { txn-list-append: strict-serializable }
