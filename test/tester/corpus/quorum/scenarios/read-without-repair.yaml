title: A value that one read has returned is seen by the next
services:
  db: { hosts: 3, port: 8000, file: store.mjs, env: { BUG: no-bug, PEERS: '${peers:{address}}' } }
faults:
  - { at: 100, operation: { put: x, value: a, by: db1 } }
  # Only db1 can store the second write.
  - { at: 200, disk: { host: [db2, db3], full: true }, until: 1500 }
  - { at: 300, operation: { put: x, value: b, by: db1 } }
  - { at: 1500, partition: [[db1, db2], [db3]], until: 1700 }
  - { at: 1600, operation: { read: x, by: db1 } }
  - { at: 1800, kill: db1 }
  - { at: 1900, operation: { read: x, by: db3 } }
end: 2200
expect: { register: linearizable }
