title: A lease that arrives late does not end late
services:
  db: { hosts: 3, port: 8000, file: store.mjs, env: { BUG: no-bug, OWNER: '${address.db1}', SELF: '${address}' } }
faults:
  - { at: 100, operation: { put: x, value: a, by: db1 } }
  # The grant takes 600 ms, and the repeated requests, which would extend the lease at the owner, are lost.
  - { at: 190, latency: 600, from: db1, to: db2, until: 250 }
  - { at: 200, operation: { read: x, by: db2 } }
  - { at: 250, oneWay: { from: db2, to: db1 }, until: 1000 }
  - { at: 2400, operation: { put: x, value: b, by: db1 } }
  - { at: 2600, operation: { read: x, by: db2 } }
end: 3000
expect: { register: linearizable }
