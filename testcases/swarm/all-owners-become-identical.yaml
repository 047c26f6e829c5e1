title: After the hurting all owners of a key are identical, and nothing that was deleted or expired lives on
why: Members are fixed; what one lacks comes to light in the next cycle of comparisons, and is purged only when nobody needs it
source: DeCandia et al., Dynamo, SOSP 2007, §4.7; Groce et al., Swarm testing, ISSTA 2012
seed: 47
swarm: { nodes: { min: 3, max: 6 }, majority: true }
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
  no-fabricated-value: holds
