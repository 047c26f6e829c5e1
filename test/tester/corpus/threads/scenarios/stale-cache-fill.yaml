title: A slow read leaves no old value in the cache
services:
  db: { port: 8000, command: ./threads no-bug 8000 }
timeFrom: ready
workload: { clients: 4, once: 0, keys: 1, every: 300, tcp: { put: 'SET {key} {value}', read: 'GET {key}' } }
faults:
  - { at: 20, preempt: db1, for: 16, until: 1500 }
  - { at: 20, burst: 480 }
recovery: 3000
expect: { register: linearizable }
