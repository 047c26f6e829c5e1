title: A kill after the header is written loses no write
services:
  db: { port: 8000, command: ./pages no-bug }
timeFrom: ready
workload: { clients: 3, once: 1, reads: 0, every: 100, tcp: { put: 'SET {key} {value}', read: 'GET {key}' } }
faults:
  - { at: 1500, kill: db1, point: write head of data after write middle of data }
recovery: 3000
