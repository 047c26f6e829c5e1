title: An entry of an earlier term is not committed because a majority has it
services:
  raft:
    hosts: 3
    port: 8000
    command: ./raft --bug no-bug --id ${index} --peers ${peers:{address}} --election-timeouts 200,400,9000
faults:
  # Only raft1 gets these entries of term 1. They fill one request.
  - { at: 400, kill: [raft2, raft3], until: 700 }
  - { at: 500, operation: { put: x, value: a, by: raft1 } }
  - { at: 520, operation: { put: y, value: b, by: raft1 } }
  - { at: 540, operation: { put: y, value: c, by: raft1 } }
  - { at: 560, operation: { put: y, value: d, by: raft1 } }
  - { at: 650, pause: raft1, until: 1300 }
  # raft2 wins term 2, and is killed before another host gets its no-op entry.
  - { at: 700, aim: { request: POST /raft/append, client: raft2 }, do: kill, host: raft2, for: 700 }
  # raft1 wins term 3. raft3 rejects one request, accepts the old entries, and never gets the new no-op entry.
  - { at: 1400, aim: { request: POST /raft/append, server: raft3, nth: 3 }, do: kill, for: 300 }
  - { at: 1700, kill: raft1 }
  # raft2 wins term 4, and replaces the old entries.
  - { at: 2800, operation: { read: x, by: raft2 } }
end: 2900
expect: { register: linearizable }
