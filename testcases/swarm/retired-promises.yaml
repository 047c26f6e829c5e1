title: A key is created once although its promises are dropped while proposals are delayed and the ring changes
why: >-
  A promise is dropped only when every owner has a durable floor above it, and none has a record of its key. Here nodes
  try that within a few ticks, while some packets take far longer and ballots wait for them
source: Rystsov, CASPaxos, 2018, §3.1
seed: 1
swarm:
  nodes: { min: 3, max: 5 }
  tokens: { min: 1, max: 8 }
  latency: { min: 1, max: 2 }
  majority: false
  most: 2
  faults: [crash, pause, partition, oneWay, clog, duplicate, clock, disk, join, leave, dismiss, change]
settings: { suspectAfterTicks: 250, removeAfterTicks: 375, evictAfterTicks: 400, joinPatienceTicks: 300, retireIntervalTicks: 3,
  ballotPatienceTicks: 200, operationTimeoutTicks: 300, hintLifeTicks: 600, antiEntropyIntervalTicks: 60 }
faults:
  - { at: 300, reorder: 1/2, by: 120, until: 2500 }
workload: { kind: churn, level: cas, clients: 30, keys: 100, operations: 600, think: 10, timeout: 400 }
heal: 2500
converge: 3500
expect: { register: linearizable, acknowledged-writes: holds, no-resurrection: holds, convergence: holds }
