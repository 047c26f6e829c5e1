title: A host that restarts does not vote twice in a term
services:
  raft:
    hosts: 3
    port: 8000
    command: ./raft --bug no-bug --id ${index} --peers ${peers:{address}} --election-timeouts 200,9000,800
faults:
  - { at: 0, partition: [[raft1], [raft3]] }
  # raft2 elects raft1 in term 1, and is killed before it gets an entry.
  - { at: 0, aim: { request: POST /raft/append, server: raft2 }, do: kill, for: 400 }
  - { at: 400, pause: raft1, until: 1100 }
  # At 800 ms raft3 asks for a vote in the same term.
  - { at: 1000, operation: { put: x, value: a, by: raft3 } }
  - { at: 1300, operation: { read: x, by: raft1 } }
end: 1500
expect: { register: linearizable }
