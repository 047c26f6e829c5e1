title: A write at a host with a slow clock replaces an earlier write
services:
  db: { hosts: 3, port: 8000, file: store.mjs, env: { BUG: no-bug, PEERS: '${peers:{address}}' } }
faults:
  - { at: 100, clock: { host: db2, offset: -60000 } }
  - { at: 200, operation: { put: x, value: a, by: db1 } }
  - { at: 400, operation: { put: x, value: b, by: db2 } }
  - { at: 600, operation: { read: x, by: db3 } }
end: 800
expect: { register: linearizable }
