title: A lock on real processes has rising tokens and whole leases while nodes are killed, paused and cut off
why: A lock is one key that changes by compare-and-set, and is freed only by a node that has seen no renewal for its time to live
source: Kingsbury, Jepsen
seed: 1
profile: lan
cluster: { nodes: 3 }
settings: { operationTimeoutTicks: 1000 }
network: { latency: { min: 1, max: 3 } }
workload: { kind: locks, clients: 6, keys: 3, ttl: 400, operations: 150, start: 100, think: 20, timeout: 4000, retries: 2 }
faults:
  - { at: 1500, crash: n1, until: 3000 }
  - { at: 6000, pause: n2, until: 8500 }
  - { at: 10000, partition: [[n3], [n1, n2]], until: 11500 }
heal: 12000
converge: 6000
expect: { fenced-lock: holds }
