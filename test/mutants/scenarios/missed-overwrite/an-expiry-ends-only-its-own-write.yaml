title: A replica that has missed an overwrite expires only the old value
why: Its tombstone has the version of the write that has expired, so the later write is newer
cluster: { nodes: 3 }
faults:
  - { at: 500, operation: { put: k, value: short-lived, ttl: 300, by: n1 } }
  - { at: 600, partition: [[n1, n2], [n3]] }
  - { at: 650, operation: { put: k, value: lasting, by: n1 } }
  - { at: 5000, operation: { read: k, by: n1 } }
heal: 3000
converge: 3000
expect: { register: linearizable, acknowledged-writes: holds, convergence: holds }
