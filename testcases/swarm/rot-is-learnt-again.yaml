title: Whatever one disk loses is learnt again, and nothing that was deleted or expired with it
why: A replica with losses is silent until so many others have told it what they hold that one of them knows of each write
source: Michael et al., Recovering shared objects without stable storage, DISC 2017; Bairavasundaram et al., FAST 2008
seed: 57
swarm:
  nodes: { min: 3, max: 6 }
  faults: [rot, crash, pause, partition, flapping, isolate, oneWay, loss, duplicate, reorder, clock, disk]
settings: { removeAfterTicks: 1000000, suspectAfterTicks: 1000000, hintLifeTicks: 500,
  bootLikeServer: on, retireIntervalTicks: 250, maxClockSkewTicks: 500 }
workload: { kind: crud, clients: 4, keys: 12, operations: 400, ttl: 250 }
faults:
  - { at: 2600, operation: { put: kept, value: for good } }
heal: 2500
converge: 3000
expect:
  convergence: holds
  exact-replicas: holds
  no-resurrection: holds
  acknowledged-writes: holds
  unique-versions: holds
  one-outcome: holds
