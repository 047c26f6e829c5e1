title: A new watch reports all values before its first position
why: Each member has only some of the keys, so the position waits until all have named theirs
source: etcd documentation, KV API guarantees, Watch APIs
seed: 1
cluster: { nodes: 6 }
network: { latency: { min: 1, max: 20 } }
workload: { kind: registers, clients: 1, keys: 1, operations: 1, reads: 0, start: 800, watch: { watchers: 3 } }
faults:
  - { at: 500, operation: { put: k1, value: stays } }
  - { at: 500, operation: { put: k2, value: stays } }
  - { at: 500, operation: { put: k3, value: stays } }
  - { at: 500, operation: { put: k4, value: stays } }
  - { at: 500, operation: { put: k5, value: stays } }
  - { at: 500, operation: { put: k6, value: stays } }
  - { at: 500, operation: { put: k7, value: stays } }
  - { at: 500, operation: { put: k8, value: stays } }
heal: 1000
converge: 1000
expect: { watches: holds }
