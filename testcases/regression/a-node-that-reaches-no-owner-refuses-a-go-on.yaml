title: An operator whose go-on is refused by a node that has just started sends it to another node
why: >-
  Node 3 knows no ring yet, so it cannot have the go-on decided. If it accepted the request anyway, the earlier halt would pause the change
  for ever
source: shrunk from swarm/the-last-go-on-prevails, seed 63913
seed: 63913
profile: drill
settings:
  replicas: 3
  quorum: 2
  tokensPerNode: 49
  suspectAfterTicks: 125
  removeAfterTicks: 375
  stabilizeDelayTicks: 500
  evictAfterTicks: 400
  joinPatienceTicks: 300
cluster: { nodes: 3 }
network: { latency: 1 }
faults:
  - { at: 900, leave: n2 }
  - { at: 1200, change: go-on }
  - { at: 1350, change: halt, number: 5000 }
  - { at: 1280, partition: [ [ n1 ], [ n2, n3 ] ], until: 1344, number: 1000200000 }
  - { at: 1347, partition: [ [ n1 ], [ n2, n3 ] ], until: 1500, number: 1000201000 }
  - { at: 331, operation: { put: k0, value: c1.3, level: linearizable, by: n2, request: 2 }, number: 1000204000 }
  - { at: 1319, join: n3, number: 1000206000 }
heal: 1500
converge: 6000
end: 7500
expect: { ring-agreement: holds }
