title: A follower applies only entries that match the log of the leader
services:
  raft:
    hosts: 3
    port: 8000
    command: ./raft --bug no-bug --id ${index} --peers ${peers:{address}} --election-timeouts 200,400,9000
workload: { start: 300, operations: 6, reads: 0, think: 0 }
faults:
  # All hosts share more entries of term 1 than fit into a request. Only raft1 gets two more.
  - { at: 500, kill: [raft2, raft3], until: 750 }
  - { at: 580, operation: { put: y, value: a, by: raft1 } }
  - { at: 600, operation: { put: y, value: b, by: raft1 } }
  - { at: 700, kill: raft1, until: 2000 }
  # raft2 commits other entries at their indexes in term 2.
  - { at: 1300, operation: { put: x, value: c, by: raft2 } }
  # In term 3 raft2 finds the conflict, and sends raft1 its log from the start.
  - { at: 1400, restart: raft2 }
  # raft1 wins term 4.
  - { at: 2200, kill: raft2 }
  - { at: 2600, operation: { read: x, by: raft1 } }
  - { at: 2600, operation: { read: k0, by: raft1 } }
end: 2700
expect: { register: linearizable }
