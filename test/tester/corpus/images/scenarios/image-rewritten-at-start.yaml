title: The writes survive a kill during the recovery from another
services:
  db: { hosts: 3, port: 8000, file: store.mjs, env: { BUG: no-bug, PEERS: '${peers:{address}}' } }
timeFrom: ready
workload: { clients: 3, once: 1, reads: 0, every: 200, tcp: { put: 'SET {key} {value}', read: 'GET {key}' } }
faults:
  - { at: 500, kill: all, until: 600 }
  - { at: 550, kill: all, point: [truncate image after start, create image.new after start], until: 1000 }
recovery: 3000
