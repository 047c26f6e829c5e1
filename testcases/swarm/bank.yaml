title: A bank keeps its total in every read and every backup, whatever the seed draws
why: >-
  A transfer commits whole or not at all, also where its decision is stored beside a value that expires, and a backup holds
  commits back while it reads
source: Peng, Dabek, Percolator, OSDI 2010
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
workload: { kind: bank, clients: 4, keys: 5, reads: 1/3, ttl: 60, think: 30, operations: 500, timeout: 400, retries: 1 }
heal: 1500
converge: 3600
expect: { bank: holds }
