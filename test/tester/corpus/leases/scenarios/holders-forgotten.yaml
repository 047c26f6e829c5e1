title: A restarted owner respects the leases that it granted before
services:
  db: { hosts: 3, port: 8000, file: store.mjs, env: { BUG: no-bug, OWNER: '${address.db1}', SELF: '${address}' } }
faults:
  - { at: 100, operation: { put: x, value: a, by: db1 } }
  - { at: 200, operation: { read: x, by: db2 } }
  - { at: 300, kill: db1, until: 400 }
  - { at: 600, operation: { put: x, value: b, by: db1 } }
  - { at: 800, operation: { read: x, by: db2 } }
end: 3000
expect: { register: linearizable }
