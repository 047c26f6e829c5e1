title: A backup finds a key whose deletion one replica has accepted in vain
why: >-
  An abort that comes too late leaves a tombstone at one replica. It is newer than the intent that then commits, so a
  listing must not take it for a deletion
source: Peng, Dabek, Percolator, OSDI 2010
seed: 8827
swarm:
  nodes: { min: 3, max: 5 }
  tokens: { min: 1, max: 8 }
  gossip: { min: 25, max: 50 }
  latency: { min: 1, max: 5 }
  majority: false
  most: 2
  faults: [crash, pause, slow, partition, isolate, oneWay, clog, loss, duplicate, reorder, latency, clock, disk, swizzle, flapping, primary,
    join, leave, dismiss, change]
settings: { suspectAfterTicks: 125, removeAfterTicks: 375, evictAfterTicks: 400, joinPatienceTicks: 300 }
workload: { kind: bank, clients: 4, keys: 5, reads: 1/3, ttl: 60, think: 30, operations: 500, timeout: 400, retries: 1 }
heal: 1500
converge: 3600
expect: { bank: holds }
