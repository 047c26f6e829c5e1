title: A compare-and-set whose answer was lost is tried again, and finds itself done
why: >-
  src/store/node/replication/lineage.ts: a record names the requests that led to it; a proposal that finds its own among
  them was chosen, and is not made again
source: Kingsbury, Jepsen, jetcd 0.8.2, 2024 (it retried requests that are not idempotent)
seed: 1
cluster: { nodes: 3, consistency: cas }
settings: { operationTimeoutTicks: 1000 }
network: { latency: { min: 1, max: 3 } }
faults:
  - { at: 400, operation: { put: k, value: open, by: n2 } }
  - { at: 500, operation: { cas: k, from: open, value: taken, by: n1 } }
  - { at: 506, loss: 100%, from: [n2, n3], to: n1, until: 545 }
  - { at: 520, operation: { cas: k, from: taken, value: open, by: n3 } }
  - { at: 700, operation: { read: k, by: n3 } }
heal: 1500
converge: 700
expect: { register: linearizable, convergence: holds }
