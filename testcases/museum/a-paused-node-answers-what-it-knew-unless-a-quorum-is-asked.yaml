title: A node that wakes from a pause answers what others wrote meanwhile, where a quorum is asked
why: >-
  src/store/node/core/coordinator/quorum-read.ts: a read is decided by R answers, never by the own copy alone. The pause is shorter
  than the time after which the sleeper would remove its peers
source: etcd issue 20418, Stale reads caused by process pausing, 2025
seed: 1
cluster: { nodes: 3 }
network: { latency: { min: 1, max: 3 } }
faults:
  - { at: 400, operation: { put: k, value: old, by: n1 } }
  - { at: 500, pause: n3, until: 600 }
  - { at: 500, loss: 100%, to: n3, until: 600 }
  - { at: 550, operation: { put: k, value: new, by: n1 } }
  - { at: 601, operation: { read: k, by: n3 } }
heal: 700
converge: 700
expect: { register: linearizable, acknowledged-writes: holds, convergence: holds }
