title: A value that was read after a kill survives a power failure
services:
  db: { port: 8000, command: ./segments no-bug }
timeFrom: ready
workload:
  clients: 1
  operations: 1
  reads: 0
  every: 50
  tcp:
    put: { send: 'SET {key} {value}', ok: { body: OK } }
    read: { send: 'GET {key}', value: '{value}', missing: { body: NOT_FOUND } }
    delete: { send: 'DEL {key}', ok: { body: OK }, missing: { body: NOT_FOUND } }
faults:
  - { at: 200, operation: { put: x, value: a, by: db1, workload: true } }
  # The stall holds the store before its sync until the kill.
  - { at: 300, preempt: db1, for: 1000, times: 1, place: between write(file) and fdatasync, until: 700 }
  - { at: 400, operation: { put: x, value: b, by: db1, workload: true } }
  - { at: 600, kill: db1, until: 800 }
  - { at: 1000, operation: { read: x, by: db1, workload: true } }
  - { at: 1200, crash: db1, unsynced: lost, until: 1300 }
  - { at: 1600, operation: { read: x, by: db1, workload: true } }
end: 2000
expect: { register: linearizable }
