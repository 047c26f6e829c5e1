title: A kill after a hint file is created loses no write
services:
  db: { port: 8000, command: ./segments no-bug }
timeFrom: ready
workload:
  clients: 1
  operations: 15
  reads: 0
  every: 50
  tcp:
    put: { send: 'SET {key} {value}', ok: { body: OK } }
    read: { send: 'GET {key}', value: '{value}', missing: { body: NOT_FOUND } }
    delete: { send: 'DEL {key}', ok: { body: OK }, missing: { body: NOT_FOUND } }
faults:
  - { at: 220, operation: { put: x, value: a, by: db1, workload: true } }
  # The 16th write fills the segment, and the stall holds the store until the kill.
  - { at: 680, preempt: db1, for: 1000, times: 1, place: between openat and write(file), until: 1600 }
  - { at: 1500, kill: db1, until: 1700 }
  - { at: 2000, operation: { read: x, by: db1, workload: true } }
end: 2400
expect: { register: linearizable }
