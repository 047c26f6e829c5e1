title: A backup whose reply is lost appends the repeated entries once
services:
  db: { hosts: 3, port: 8000, command: '/usr/bin/python3 -S store.py no-bug ${address} ${peers:{address}}' }
timeFrom: ready
workload: { clients: 3, operations: 30, once: 1, reads: 0, every: 200, tcp: { put: 'SET {key} {value}', read: 'GET {key}' } }
faults:
  - { at: 300, aim: { reply: any, client: db1, server: db2 }, do: reset }
recovery: 3000
expect: { register: convergent }
