title: A process that overslept blames nobody for its own pause
why: >-
  src/store/node/core/membership/membership.ts: a round of gossip that comes late says for how long the process stood still, and the
  silence of the others does not count for so long
source: Dadgar, Phillips, Currey, Lifeguard, 2018, §IV; etcd issue 20418
seed: 6
cluster: { nodes: 6, tokens: 64, consistency: linearizable }
network: { latency: { min: 1, max: 3 } }
faults:
  - { at: 400, operation: { put: a, value: old, by: n1 } }
  - { at: 400, operation: { put: b, value: old, by: n1 } }
  - { at: 400, operation: { put: c, value: old, by: n1 } }
  - { at: 400, operation: { put: d, value: old, by: n1 } }
  - { at: 500, pause: n4, until: 840 }
  - { at: 500, loss: 100%, to: n4, until: 840 }
  - { at: 700, operation: { put: a, value: new, by: n1 } }
  - { at: 700, operation: { put: b, value: new, by: n1 } }
  - { at: 700, operation: { put: c, value: new, by: n1 } }
  - { at: 700, operation: { put: d, value: new, by: n1 } }
  - { at: 841, operation: { read: a, by: n4 } }
  - { at: 841, operation: { read: b, by: n4 } }
  - { at: 841, operation: { read: c, by: n4 } }
  - { at: 841, operation: { read: d, by: n4 } }
heal: 1500
converge: 700
expect: { register: linearizable, convergence: holds }
