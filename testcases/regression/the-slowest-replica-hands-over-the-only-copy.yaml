title: A write that only the slowest replica has is handed over, although the others have promised a later ballot
why: >-
  The other two refused the record for their promises. They also answered each repair's ballot first, so it found no value
  to propose, and the replica offered its copy for ever. The repair must propose the refused record
source: shrunk from swarm/retired-promises, seed 41150
seed: 41150
profile: drill
settings:
  replicas: 3
  quorum: 2
  tokensPerNode: 3
  suspectAfterTicks: 250
  removeAfterTicks: 375
  operationTimeoutTicks: 300
  antiEntropyIntervalTicks: 60
  hintLifeTicks: 600
  retireIntervalTicks: 3
  evictAfterTicks: 400
  joinPatienceTicks: 300
  ballotPatienceTicks: 200
cluster: { nodes: 3 }
network: { latency: 1, loss: 7/1000, duplicate: 10/1000 }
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
  - { at: 1772, crash: n3, until: 2086, number: 1000000000 }
  - { at: 2258, pause: n3, until: 2469, number: 1000050000 }
  - { at: 1044, pause: n1, until: 1215, number: 1000051000 }
  - { at: 416, partition: [ [ n1 ], [ n2, n3 ] ], oneWay: true, until: 680, number: 1000250000 }
  - { at: 745, clog: { from: n1 }, until: 998, number: 1000300000 }
  - { at: 745, clog: { to: n1 }, until: 998, number: 1000300002 }
  - { at: 360, clog: { from: n3 }, until: 606, number: 1000301000 }
  - { at: 360, clog: { to: n3 }, until: 606, number: 1000301002 }
heal: 2500
converge: 3500
end: 6000
expect: { convergence: holds }
