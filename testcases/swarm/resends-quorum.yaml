title: Requests that are sent again lose no write, and bring back nothing that was deleted
why: A repeat may reach its replica after a delete, a restart or a change of the ring, and its reply may arrive twice
source: Groce et al., Swarm testing, ISSTA 2012
seed: 1
swarm:
  nodes: { min: 3, max: 6 }
  faults: [crash, pause, slow, partition, isolate, oneWay, loss, duplicate, reorder, latency, disk, join, leave]
settings: { resendIntervalTicks: 15, bootLikeServer: on, retireIntervalTicks: 250, maxClockSkewTicks: 500 }
workload: { kind: churn, clients: 4, keys: 6, operations: 300, reads: 1/4, think: 10 }
heal: 2500
converge: 3000
expect: { acknowledged-writes: holds, no-resurrection: holds, convergence: holds }
