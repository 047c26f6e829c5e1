title: A new leader serves no reads until it knows what is committed
services:
  raft:
    hosts: 3
    port: 8000
    command: ./raft --bug no-bug --id ${index} --peers ${peers:{address}} --election-timeouts 200,400,9000
workload: { start: 300, operations: 24, reads: 0, think: 0 }
faults:
  - { at: 280, kill: raft3, until: 800 }
  - { at: 600, operation: { put: x, value: a, by: raft1 } }
  - { at: 700, kill: raft1 }
  # raft2 forgets its commit index, and wins term 2 at 1300 ms.
  - { at: 800, restart: raft2 }
  # raft3 confirms the leader in one round trip, but needs many to catch up.
  - { at: 800, latency: 25 }
  - { at: 1400, operation: { read: x, by: raft2 } }
end: 2500
expect: { register: linearizable }
