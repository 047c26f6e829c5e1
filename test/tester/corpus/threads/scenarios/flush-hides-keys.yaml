title: Keys stay visible while they are flushed
services:
  db: { port: 8000, command: ./threads no-bug 8000 }
timeFrom: ready
workload: { clients: 4, every: 100, tcp: { put: 'SET {key} {value}', read: 'GET {key}' } }
faults:
  # The flush stalls before it writes the table.
  - { at: 20, preempt: db1, for: 400, place: between openat and write(file), until: 4000 }
recovery: 3000
expect: { register: linearizable }
