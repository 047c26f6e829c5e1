title: An old copy of a node's disk does not set the epoch of that node back
why: >-
  n3 starts with an old copy of n5's disk while n5 runs. The checkers take the notes of a copy for those of its original, so
  the epoch that the copy finds on its disk must not decide which quorums n5 needs
source: swarm/transactions-on-lost-disks, seed 6706
seed: 6706
cluster: { nodes: 5, replicas: 5, tokens: 4, introducers: [n1, n2, n3] }
swarm: { latency: { min: 1, max: 5 }, most: 1, faults: [rot, lost, swapped, older, copied, crash, loss, clock] }
settings: { suspectAfterTicks: 125, removeAfterTicks: 375, evictAfterTicks: 500, joinPatienceTicks: 300 }
workload: { kind: list-append, clients: 4, keys: 4, reads: 1/2, think: 30, operations: 500, timeout: 400, retries: 1 }
heal: 1500
converge: 3600
expect: { quorum-arithmetic: holds, txn-list-append: strict-serializable }
