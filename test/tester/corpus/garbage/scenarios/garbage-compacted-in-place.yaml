title: A kill at the beginning of a compaction loses no write
services:
  db: { port: 8000, command: ./garbage no-bug }
timeFrom: ready
workload: { clients: 3, keys: 2, once: 1/4, reads: 0, every: 100, tcp: { put: 'SET {key} {value}', read: 'GET {key}' } }
faults:
  - { at: 2500, kill: db1, point: [truncate snapshot after write log, create snapshot.new after write log] }
recovery: 3000
