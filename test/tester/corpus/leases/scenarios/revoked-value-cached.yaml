title: A grant that its revocation has overtaken is not cached
services:
  db: { hosts: 3, port: 8000, file: store.mjs, env: { BUG: no-bug, OWNER: '${address.db1}', SELF: '${address}' } }
faults:
  - { at: 100, operation: { put: x, value: a, by: db1 } }
  - { at: 190, latency: 80, from: db1, to: db2, until: 220 }
  - { at: 200, operation: { read: x, by: db2 } }
  - { at: 230, operation: { put: x, value: b, by: db1 } }
  - { at: 500, operation: { read: x, by: db2 } }
end: 1000
expect: { register: linearizable }
