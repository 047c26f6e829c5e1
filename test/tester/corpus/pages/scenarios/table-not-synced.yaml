title: A power failure that keeps only the header loses no write
services:
  db: { port: 8000, command: ./pages no-bug }
timeFrom: ready
workload: { clients: 3, once: 1, reads: 0, every: 100, tcp: { put: 'SET {key} {value}', read: 'GET {key}' } }
faults:
  - { at: 1500, crash: db1, unsynced: newest, point: write head of data after write middle of data }
recovery: 3000
