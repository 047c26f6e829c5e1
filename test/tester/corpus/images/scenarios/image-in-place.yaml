title: The writes survive if all three hosts are killed as they begin an image
services:
  db: { hosts: 3, port: 8000, file: store.mjs, env: { BUG: no-bug, PEERS: '${peers:{address}}' } }
timeFrom: ready
workload: { clients: 3, once: 1, reads: 0, every: 200, tcp: { put: 'SET {key} {value}', read: 'GET {key}' } }
faults:
  - { at: 500, kill: all, point: [truncate image after write image, create image.new after rename image.new to image], until: 1000 }
recovery: 3000
