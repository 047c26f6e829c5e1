title: A write that only a former replica has is handed over, although the new replicas have promised a later ballot
why: >-
  The replicas refused the record for their promises, and their repair found no value to propose. So the former replica
  offered its copy for ever. The repair must propose the refused record
source: shrunk from swarm/retired-promises, seed 72138
seed: 72138
profile: drill
settings:
  replicas: 3
  quorum: 2
  tokensPerNode: 5
  suspectAfterTicks: 250
  removeAfterTicks: 375
  operationTimeoutTicks: 300
  antiEntropyIntervalTicks: 60
  hintLifeTicks: 600
  retireIntervalTicks: 3
  evictAfterTicks: 400
  joinPatienceTicks: 300
  ballotPatienceTicks: 200
cluster: { nodes: 5, starts: [ 0, 8, 16, 0, 32 ] }
network: { latency: { min: 1, max: 2 }, loss: 15/1000, duplicate: 8/1000 }
workload:
  kind: churn
  clients: 30
  keys: 100
  operations: 600
  reads: 1/2
  start: 300
  think: 10
  timeout: 400
  retries: 0
  coordinator: any
  singleWriter: false
  level: cas
faults:
  - { at: 300, reorder: 1/2, by: 120, until: 2500 }
  - { at: 836, partition: [ [ n2 ], [ n1, n3, n4, n5 ] ], oneWay: true, until: 980, number: 1000250000 }
  - { at: 1387, partition: [ [ n2 ], [ n1, n3, n4, n5 ] ], oneWay: true, until: 1424, number: 1000251000 }
  - { at: 1167, restart: n1, number: 1001000500 }
  - { at: 1389, restart: n1, number: 1001001500 }
  - { at: 558, dismiss: n1, number: 1001050000 }
  - { at: 856, dismiss: n3, number: 1001051000 }
  - { at: 1028, change: cancel, number: 1001101000 }
  - { at: 1459, join: n4, number: 1001103000 }
heal: 2500
converge: 3500
end: 6000
expect: { convergence: holds }
