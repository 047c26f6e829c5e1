title: The tokens of a lock rise, and a stale one fences nothing, whatever the seed draws
why: >-
  A lock is one key that changes by compare-and-set, and a transaction that checks its token holds that key until it commits
source: Burrows, Chubby, OSDI 2006, §2.4
seed: 1
swarm:
  nodes: { min: 3, max: 5 }
  tokens: { min: 1, max: 8 }
  gossip: { min: 25, max: 50 }
  latency: { min: 1, max: 5 }
  majority: false
  most: 2
  faults: [crash, pause, slow, partition, isolate, oneWay, clog, loss, duplicate, reorder, latency, clock, disk, swizzle, flapping, primary,
    join, leave, dismiss, change]
settings: { suspectAfterTicks: 125, removeAfterTicks: 375, evictAfterTicks: 400, joinPatienceTicks: 300, queryAsksAll: false }
workload: { kind: locks, clients: 4, keys: 2, ttl: 200, think: 30, operations: 500, timeout: 400, retries: 1 }
heal: 1500
converge: 3600
expect: { fenced-lock: holds }
