title: A host that is killed while it installs a snapshot loses no keys
services:
  raft:
    hosts: 3
    port: 8000
    command: ./raft --bug no-bug --id ${index} --peers ${peers:{address}} --election-timeouts 200,9000,400
workload: { start: 300, operations: 36, reads: 0, think: 0 }
faults:
  # raft3 misses so many writes that it needs a snapshot.
  - { at: 280, kill: raft3, until: 1000 }
  - { at: 300, operation: { put: x, value: a, by: raft1 } }
  # The first rename is part of its start.
  - { at: 900, aim: { rename: raft3, nth: 2 }, do: kill, for: 100 }
  # raft3 catches up, and wins term 2.
  - { at: 1500, kill: raft1 }
  - { at: 2100, operation: { read: x, by: raft3 } }
end: 2200
expect: { register: linearizable }
