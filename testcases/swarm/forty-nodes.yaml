title: Among forty nodes, replicas become identical and tombstones are purged, although a cycle of anti-entropy takes several intervals
why: >-
  Above ten nodes, a node compares its records and its clock with only a few others in each interval. The purge must wait for the
  longer cycle, and a node that has lost entries must not
source: DeCandia et al., Dynamo, SOSP 2007, §4.7
seed: 1
swarm:
  nodes: 40
  gossip: 50
  fanout: 3
  tokens: { min: 1, max: 16 }
  latency: { min: 1, max: 5 }
  most: 2
  faults: [crash, pause, partition, isolate, loss, duplicate, reorder, latency, clock, older, join, leave]
settings: { suspectAfterTicks: 500, removeAfterTicks: 1500, evictAfterTicks: 0, hintLifeTicks: 500, ringIntervalTicks: 100,
  bootLikeServer: on, retireIntervalTicks: 500, maxClockSkewTicks: 2000 }
workload: { kind: crud, clients: 4, keys: 40, operations: 400, think: 60, ttl: 1000 }
heal: 2500
converge: 10000
expect: { convergence: holds, exact-replicas: holds, no-resurrection: holds, acknowledged-writes: holds, unique-versions: holds }
