title: A write that arrives during a flush survives a kill
services:
  db: { port: 8000, command: ./threads no-bug 8000 }
timeFrom: ready
workload: { clients: 3, once: 1, reads: 0, every: 200, tcp: { put: 'SET {key} {value}', read: 'GET {key}' } }
faults:
  # The flush stalls before it writes the table, and the kill comes before the next flush.
  - { at: 20, preempt: db1, for: 400, place: between openat and write(file), until: 2500 }
  - { at: 2600, kill: db1, until: 2700 }
recovery: 3000
