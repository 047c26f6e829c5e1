title: Nothing deleted comes back when a change of the ring moves many more keys than fit into a window
why: No tombstone is purged while a hand-over has keys left, or has left out a replica that was down
source: Groce et al., Swarm testing, ISSTA 2012; DeCandia et al., Dynamo, SOSP 2007, §4.7
seed: 95
swarm:
  nodes: { min: 4, max: 7 }
  majority: false
  faults: [crash, pause, slow, partition, isolate, oneWay, loss, duplicate, reorder, disk, join, leave, dismiss, change]
settings: { offersAtOnce: 2, offerRetryTicks: 20, hintLifeTicks: 500, evictAfterTicks: 400, joinPatienceTicks: 300,
  bootLikeServer: on, retireIntervalTicks: 250, maxClockSkewTicks: 500 }
workload: { kind: crud, clients: 4, keys: 60, operations: 400, think: 12 }
heal: 3000
converge: 6000
expect: { no-resurrection: holds, acknowledged-writes: holds, convergence: holds, exact-replicas: holds, ring-agreement: holds }
