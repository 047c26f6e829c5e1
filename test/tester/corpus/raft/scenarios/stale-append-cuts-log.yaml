title: A late heartbeat removes no entries
services:
  raft:
    hosts: 3
    port: 8000
    command: ./raft --bug no-bug --id ${index} --peers ${peers:{address}} --election-timeouts 200,400,9000
faults:
  - { at: 350, kill: raft3, until: 900 }
  # A write overtakes a heartbeat on the way to raft2.
  - { at: 400, aim: { request: POST /raft/append, server: raft2 }, do: hold, for: 350 }
  - { at: 550, operation: { put: x, value: a, by: raft1 } }
  - { at: 650, pause: raft1 }
  # raft2 forgets what it has applied, and wins term 2.
  - { at: 900, restart: raft2 }
  - { at: 1500, operation: { read: x, by: raft2 } }
end: 1600
expect: { register: linearizable }
