title: A node that crashes between writing an epoch and using it restarts in that epoch
why: >-
  n3 is paused while the last epoch of a join becomes durable, and crashes. Its quorums are then those of the new ring,
  and the checkers must know that
source: Lamport, Malkhi, Zhou, Reconfiguring a state machine, SIGACT News 2010
cluster: { nodes: 4 }
network: { latency: 1 }
workload: { kind: registers, level: linearizable, clients: 2, keys: 4, operations: 100, think: 10 }
faults:
  - { at: 300, join: n4 }
  - { at: 636, pause: n3 }
  - { at: 800, crash: n3, until: 850 }
end: 2500
expect: { agreed-ring: holds, register: linearizable }
