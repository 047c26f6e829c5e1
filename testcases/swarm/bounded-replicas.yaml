title: Replicas with a capacity purge tombstones, and nothing deleted comes back
why: A tombstone goes only when all replicas have confirmed it, and the eviction floor refuses late hints
source: Groce et al., Swarm testing, ISSTA 2012
seed: 1
swarm:
  nodes: { min: 1, max: 5 }
  faults: [crash, pause, slow, partition, isolate, loss, duplicate, reorder, latency, disk]
settings: { capacityEntries: 4, bootLikeServer: on, retireIntervalTicks: 250, maxClockSkewTicks: 500 }
workload: { kind: churn, clients: 3, keys: 12, operations: 200, reads: 1/4, think: 10, ttl: 300 }
heal: 2500
converge: 2500
expect: { no-resurrection: holds, expiry: holds, no-fabricated-value: holds, one-outcome: holds }
