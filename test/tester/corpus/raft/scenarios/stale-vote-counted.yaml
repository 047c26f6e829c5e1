title: A vote from an earlier term elects nobody
services:
  raft:
    hosts: 3
    port: 8000
    command: ./raft --bug no-bug --id ${index} --peers ${peers:{address}} --election-timeouts 400,200,9000
faults:
  # raft1 hears only the replies of raft2.
  - { at: 0, partition: [[raft1], [raft3]] }
  - { at: 0, aim: { connect: raft1, client: raft2 }, do: reset, for: 2000 }
  - { at: 100, kill: raft2, until: 300 }
  # The vote for raft1 in term 1 arrives at 1000 ms, when raft1 is a candidate in term 2.
  - { at: 0, aim: { reply: POST /raft/vote, client: raft1 }, do: hold, for: 600 }
  # raft2 has won term 2 at 600 ms.
  - { at: 750, operation: { put: x, value: a, by: raft2 } }
  - { at: 850, operation: { read: x, by: raft2 } }
  - { at: 1150, operation: { read: x, by: raft1 } }
end: 1300
expect: { register: linearizable }
