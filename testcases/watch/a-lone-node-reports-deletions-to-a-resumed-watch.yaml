title: A cluster of one node reports deletions to a watch that resumes later
why: A tombstone lives for hintLifeTicks, also where there is no other node to compare it with
source: etcd documentation, KV API guarantees, Watch APIs
seed: 1
cluster: { nodes: 1, replicas: 1 }
workload: { kind: registers, clients: 1, keys: 1, operations: 1, reads: 0, watch: { reconnect: 1500 } }
faults:
  - { at: 500, operation: { put: k1, value: old } }
  - { at: 2000, operation: { delete: k1 } }
heal: 3500
converge: 1000
expect: { watches: holds }
