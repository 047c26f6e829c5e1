title: Transactions on lists are strict-serializable, whatever the seed draws
why: >-
  A transaction holds all its keys when one compare-and-set on the first of them commits it, and whoever meets its intents
  finishes or aborts it by that key
source: Peng, Dabek, Percolator, OSDI 2010; Kingsbury, Alvaro, Elle, VLDB 2020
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
settings: { suspectAfterTicks: 125, removeAfterTicks: 375, evictAfterTicks: 400, joinPatienceTicks: 300 }
workload: { kind: list-append, clients: 4, keys: 4, reads: 1/2, think: 30, operations: 500, timeout: 400, retries: 1 }
heal: 1500
converge: 3600
expect: { txn-list-append: strict-serializable }
