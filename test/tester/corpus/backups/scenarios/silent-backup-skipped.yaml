title: A backup catches up although it was cut off while the primary restarted
services:
  db: { hosts: 3, port: 8000, command: '/usr/bin/python3 -S store.py no-bug ${address} ${peers:{address}}' }
timeFrom: ready
workload: { clients: 3, once: 1, reads: 0, every: 300, tcp: { put: 'SET {key} {value}', read: 'GET {key}' } }
faults:
  - { at: 100, partition: [[db1], [db2]], until: 3000 }
  - { at: 500, kill: db1, until: 700 }
recovery: 3000
expect: { register: convergent }
