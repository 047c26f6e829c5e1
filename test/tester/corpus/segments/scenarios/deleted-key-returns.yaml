title: A kill while merged segments are deleted brings no key back
services:
  db: { port: 8000, command: ./segments no-bug }
timeFrom: ready
workload:
  clients: 1
  operations: 62
  reads: 0
  every: 50
  tcp:
    put: { send: 'SET {key} {value}', ok: { body: OK } }
    read: { send: 'GET {key}', value: '{value}', missing: { body: NOT_FOUND } }
    delete: { send: 'DEL {key}', ok: { body: OK }, missing: { body: NOT_FOUND } }
faults:
  # The value is in the first segment and its tombstone in the fourth. The 64th write starts the merge.
  - { at: 220, operation: { put: x, value: a, by: db1, workload: true } }
  - { at: 2820, operation: { delete: x, by: db1, workload: true } }
  # The kill comes during the fourth slow sync, which follows the first deletion.
  - { at: 3030, disk: { host: db1, slow: 200 }, until: 4100 }
  - { at: 3750, kill: db1, until: 4200 }
  - { at: 4500, operation: { read: x, by: db1, workload: true } }
end: 4900
expect: { register: linearizable }
