title: A kill just before the new snapshot is renamed loses no write
services:
  db: { port: 8000, command: ./snapshots no-bug }
timeFrom: ready
workload: { clients: 3, once: 1, reads: 0, every: 100, tcp: { put: 'SET {key} {value}', read: 'GET {key}' } }
faults:
  # A stall holds the store before its rename until the kill. The correct store has only the first place, and the bug only the second.
  - { at: 1000, preempt: db1, for: 1000, times: 1, place: between fsync and rename, until: 2900 }
  - { at: 1900, kill: db1, until: 2000 }
  - { at: 3000, preempt: db1, for: 1000, times: 1, place: between unlink and rename, until: 4900 }
  - { at: 3900, kill: db1, until: 4000 }
recovery: 3000
