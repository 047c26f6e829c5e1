title: A backup catches up after an outage of 30 seconds
services:
  db: { hosts: 3, port: 8000, command: '/usr/bin/python3 -S store.py no-bug ${address} ${peers:{address}}' }
timeFrom: ready
workload: { clients: 3, once: 1, reads: 0, every: 3000, tcp: { put: 'SET {key} {value}', read: 'GET {key}' } }
faults:
  - { at: 100, kill: db2, until: 30100 }
recovery: 3000
expect: { register: convergent }
