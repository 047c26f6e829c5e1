title: A kill after the new snapshot is opened loses no write
services:
  db: { port: 8000, command: ./snapshots no-bug }
timeFrom: ready
workload: { clients: 3, once: 1, reads: 0, every: 100, tcp: { put: 'SET {key} {value}', read: 'GET {key}' } }
faults:
  # The stall holds the store between two calls until the kill.
  - { at: 1500, preempt: db1, for: 1500, times: 1, place: after write(socket) and openat, until: 4000 }
  - { at: 2900, kill: db1, until: 3000 }
recovery: 3000
