title: A transaction that a retry has committed is not refused when its first attempt arrives
why: >-
  The checks of the late attempt fail, since the retry has changed their keys. Its coordinator then reads the receipt, which was
  stored before those keys changed
source: Peng, Dabek, Percolator, OSDI 2010; Kingsbury, Alvaro, Elle, VLDB 2020
seed: 1
swarm:
  nodes: { min: 3, max: 5 }
  latency: { min: 1, max: 5 }
  majority: false
  most: 2
  faults: [crash, pause, slow, partition, isolate, loss, duplicate, reorder]
workload: { kind: list-append, clients: 4, keys: 4, reads: 1/3, think: 30, operations: 200, timeout: 400, retries: 1, overtaken: 1/2 }
heal: 1500
converge: 3600
expect: { txn-list-append: strict-serializable }
