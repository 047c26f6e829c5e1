title: A position that a node sends on a closed watch does not end its start
why: >-
  A client closes its new watch while n4 is paused. When n4 wakes up, it sends a value and then its first position. The
  client receives neither, so the checker must count neither
source: shrunk from swarm/watches-resume, seed 2282
seed: 2282
profile: drill
settings:
  replicas: 3
  quorum: 2
  tokensPerNode: 21
  retireIntervalTicks: 250
  maxClockSkewTicks: 500
  bootLikeServer: true
cluster: { nodes: 4 }
network: { latency: { min: 1, max: 12 }, loss: 6/1000 }
workload:
  kind: crud
  clients: 2
  keys: 1
  operations: 1
  reads: 1/5
  start: 300
  repeats: 1/4
  think: 20
  timeout: 300
  retries: 0
  coordinator: any
  singleWriter: false
  level: cas
  ttl: 400
  watch:
    watchers: 2
    prefix: k
    room: 16
    think: 1
    reconnect: 400
faults:
  - { at: 200, operation: { put: k102, value: stays, request: 2 }, number: 3000 }
  - { at: 342, pause: n4, until: 701, number: 1000051000 }
  - { at: 0, join: n3, number: 1000053000 }
heal: 702
converge: 3000
end: 3702
expect: { watches: holds }
