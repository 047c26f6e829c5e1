title: Transactions on lists are strict-serializable while clients give up early and send them again
cluster: { nodes: 3 }
network: { latency: { min: 1, max: 3 } }
workload: { kind: list-append, clients: 4, keys: 4, think: 5, timeout: 200, retries: 3 }
faults:
  - { at: 600, pause: n1, until: 900 }
  - { at: 1100, pause: n2, until: 1400 }
  - { at: 1600, pause: n3, until: 1900 }
heal: 2500
converge: 1000
expect: { txn-list-append: strict-serializable }
