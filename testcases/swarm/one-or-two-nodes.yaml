title: Clusters of one and two nodes keep their promises to resumed watches and repeated writes
why: A rule about all other members must also hold where there are none, or one
source: Groce et al., Swarm testing, ISSTA 2012
seed: 1
swarm:
  nodes: { min: 1, max: 2 }
  majority: false
  faults: [crash, pause, slow, partition, loss, duplicate, reorder, latency, disk]
settings: { bootLikeServer: on, retireIntervalTicks: 250, maxClockSkewTicks: 500 }
workload:
  {
    kind: churn, level: cas, clients: 3, keys: 24, operations: 180, reads: 1/5, repeats: 1/3, think: 30, ttl: 400,
    watch: { watchers: 2, reconnect: 700 },
  }
heal: 2500
converge: 3000
expect: { watches: holds, idempotency: holds, expiry: holds, acknowledged-writes: holds, no-resurrection: holds, one-outcome: holds }
