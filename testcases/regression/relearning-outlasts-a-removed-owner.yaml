title: A node that relearns its records serves again once an absent owner has been removed
why: The lists that its peers sent before the removal name that owner, and must not make the node wait for it
source: Ceph, unfound objects and ceph osd lost
seed: 1
cluster: { nodes: 5 }
settings: { evictAfterTicks: 1000, bootLikeServer: on }
workload: { kind: registers, level: quorum, clients: 1, keys: 10, operations: 30, think: 10 }
faults:
  - { at: 1000, crash: n3 }
  - { at: 1000, restart: n2, disk: { older: 700 } }
  - { at: 2500, dismiss: n3, lost: true }
  - { at: 4000, operation: { put: later, value: x, by: n2, answer: ok } }
end: 4300
expect: { expected-answers: holds, agreed-ring: holds }
