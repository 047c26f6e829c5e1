title: A deleted lock never comes back after its tombstone is purged, whatever the seed draws
why: >-
  The tombstone of a lock is purged early, but only once every replica has it. Here locks are often free, and anti-entropy
  runs so often that they are purged while clients still use them
source: Rystsov, CASPaxos, 2018
seed: 2
swarm:
  nodes: { min: 3, max: 5 }
  tokens: { min: 1, max: 8 }
  gossip: { min: 25, max: 50 }
  latency: { min: 1, max: 5 }
  loss: 10%
  majority: false
  most: 2
  faults: [crash, pause, slow, partition, isolate, oneWay, clog, loss, duplicate, reorder, latency, clock, disk, swizzle, flapping, primary,
    join, leave, dismiss, change]
settings: { suspectAfterTicks: 125, removeAfterTicks: 375, evictAfterTicks: 400, joinPatienceTicks: 300, queryAsksAll: false,
  antiEntropyIntervalTicks: 20,
  retireIntervalTicks: 50, maxClockSkewTicks: 500 }
workload: { kind: locks, clients: 6, keys: 10, ttl: 60, think: 10, operations: 500, timeout: 400, retries: 1 }
heal: 1500
converge: 3600
expect: { fenced-lock: holds, register: linearizable }
