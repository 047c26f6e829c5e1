title: A replica with a full disk does not count toward a quorum
services:
  db: { hosts: 3, port: 8000, file: store.mjs, env: { BUG: no-bug, PEERS: '${peers:{address}}' } }
faults:
  - { at: 100, operation: { put: x, value: a, by: db1 } }
  # db3 misses the second write, and db2 cannot store it. Either fault alone leaves two copies on disks.
  - { at: 200, partition: [[db1, db2], [db3]], until: 1500 }
  - { at: 200, disk: { host: db2, full: true }, until: 1500 }
  - { at: 300, operation: { put: x, value: b, by: db1 } }
  - { at: 1600, kill: db2, until: 1700 }
  - { at: 1800, kill: db1 }
  - { at: 1900, operation: { read: x, by: db3 } }
end: 2200
expect: { register: linearizable }
