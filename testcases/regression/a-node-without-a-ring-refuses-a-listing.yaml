title: A node that has not learned the ring refuses a listing, and does not report that there are no keys
why: Its ring has no arcs, so each of them had a quorum as soon as a member that it waited for was removed
source: shrunk from swarm/listings, seed 4178
seed: 4178
profile: drill
settings:
  replicas: 3
  quorum: 2
  tokensPerNode: 46
  suspectAfterTicks: 125
  removeAfterTicks: 375
  retireIntervalTicks: 250
  maxClockSkewTicks: 500
  bootLikeServer: true
  evictAfterTicks: 400
  joinPatienceTicks: 300
cluster: { nodes: 3 }
network: { latency: { mean: 3 }, loss: 9/1000 }
workload:
  kind: crud
  clients: 4
  keys: 1
  operations: 167
  reads: 1/3
  start: 295
  lists: 1/2
  think: 12
  timeout: 300
  retries: 0
  coordinator: any
  singleWriter: false
  level: linearizable
faults:
  - { at: 1298, partition: [ [ n1 ], [ n2 ] ], until: 1815 }
  - { at: 1715, partition: [ [ n1 ], [ n3 ] ] }
  - { at: 1639, join: n3, number: 4000 }
end: 2088
expect: { register: linearizable }
