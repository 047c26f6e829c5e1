title: A write is visible as soon as it is acknowledged
services:
  db: { port: 8000, command: ./threads no-bug 8000 }
timeFrom: ready
workload: { clients: 4, once: 2/3, every: 300, tcp: { put: 'SET {key} {value}', read: 'GET {key}' } }
faults:
  - { at: 20, preempt: db1, for: 16, until: 600 }
  - { at: 20, burst: 240 }
recovery: 3000
expect: { register: linearizable }
