title: Watches resume, values expire and repeated writes happen once, whatever the seed draws
why: Positions and idempotency keys mean the same at every node, and every replica can end a value
source: Groce et al., Swarm testing, ISSTA 2012
seed: 1
swarm:
  nodes: { min: 3, max: 5 }
  faults: [crash, pause, slow, partition, isolate, oneWay, loss, duplicate, reorder, latency, disk, join]
settings: { bootLikeServer: on, retireIntervalTicks: 250, maxClockSkewTicks: 500 }
workload:
  {
    kind: crud, level: cas, clients: 3, keys: 16, operations: 210, reads: 1/5, repeats: 1/4, think: 20, ttl: 400,
    watch: { watchers: 2, reconnect: 400 },
  }
faults:
  - { at: 200, operation: { put: k100, value: stays } }
  - { at: 200, operation: { put: k101, value: stays } }
  - { at: 200, operation: { put: k102, value: stays } }
  - { at: 200, operation: { put: k103, value: stays } }
heal: 2500
converge: 3000
expect: { watches: holds, idempotency: holds, expiry: holds, agreed-ring: holds, acknowledged-writes: holds, convergence: holds }
