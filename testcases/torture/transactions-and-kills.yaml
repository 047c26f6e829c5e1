title: Transactions on real processes are strict-serializable while their coordinators are killed, paused and cut off
why: Whoever meets an intent finishes or aborts its transaction by one compare-and-set on the primary key
source: Kingsbury, Jepsen
seed: 1
profile: lan
cluster: { nodes: 3 }
settings: { operationTimeoutTicks: 1000 }
network: { latency: { min: 1, max: 3 } }
workload: { kind: list-append, clients: 6, keys: 6, operations: 150, start: 100, think: 20, timeout: 4000, retries: 2 }
faults:
  - { at: 1500, crash: n1, until: 3000 }
  - { at: 6000, pause: n2, until: 8500 }
  - { at: 10000, partition: [[n3], [n1, n2]], until: 11500 }
heal: 12000
converge: 6000
expect: { txn-list-append: strict-serializable }
