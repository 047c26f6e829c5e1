title: A write whose entry has been replaced is not acknowledged
services:
  raft:
    hosts: 3
    port: 8000
    command: ./raft --bug no-bug --id ${index} --peers ${peers:{address}} --election-timeouts 200,400,9000
faults:
  # Only raft1 gets the entry.
  - { at: 400, kill: [raft2, raft3], until: 700 }
  - { at: 500, operation: { put: x, value: a, by: raft1 } }
  # Meanwhile raft2 wins term 2, and commits its no-op entry at that index.
  - { at: 600, pause: raft1, until: 1300 }
  - { at: 1600, operation: { read: x, by: raft2 } }
end: 1700
expect: { register: linearizable }
