title: A long log of an old term wins no election
services:
  raft:
    hosts: 3
    port: 8000
    command: ./raft --bug no-bug --id ${index} --peers ${peers:{address}} --election-timeouts 200,400,9000
faults:
  # Only raft1 gets these entries of term 1.
  - { at: 400, kill: [raft2, raft3], until: 700 }
  - { at: 500, operation: { put: y, value: a, by: raft1 } }
  - { at: 520, operation: { put: y, value: b, by: raft1 } }
  - { at: 540, operation: { put: y, value: c, by: raft1 } }
  - { at: 650, kill: raft1, until: 1400 }
  # raft2 wins term 2, and commits a shorter log.
  - { at: 1250, operation: { put: x, value: d, by: raft2 } }
  - { at: 1300, operation: { read: x, by: raft2 } }
  - { at: 1350, kill: raft2 }
  # At 1800 ms raft1 is a candidate in term 3.
  - { at: 1950, operation: { read: x, by: raft1 } }
end: 2000
expect: { register: linearizable }
