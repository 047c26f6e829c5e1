title: A leader that has been replaced serves no reads
services:
  raft:
    hosts: 3
    port: 8000
    command: ./raft --bug no-bug --id ${index} --peers ${peers:{address}} --election-timeouts 200,400,9000
faults:
  - { at: 400, operation: { put: x, value: a, by: raft1 } }
  - { at: 500, partition: [[raft1], [raft2, raft3]] }
  # raft2 has won term 2, and raft1 does not know.
  - { at: 1100, operation: { put: x, value: b, by: raft2 } }
  - { at: 1150, operation: { read: x, by: raft2 } }
  - { at: 1200, operation: { read: x, by: raft1 } }
end: 1400
expect: { register: linearizable }
