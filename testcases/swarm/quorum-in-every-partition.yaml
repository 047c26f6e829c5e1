title: A client of level quorum never goes back, in every partition, whoever crashes
why: A read is answered when a write quorum holds what it answers, and every later quorum meets that one
source: DeCandia et al., Dynamo, SOSP 2007, §4.5; Terry et al., Session guarantees, PDIS 1994
seed: 56
swarm:
  nodes: { min: 3, max: 6 }
  majority: false
  faults: [crash, pause, slow, partition, flapping, primary, isolate, oneWay, clog, loss, duplicate, reorder, clock, disk, swizzle]
settings: { suspectAfterTicks: 400, removeAfterTicks: 100000, confirmIntervalTicks: 5,
  bootLikeServer: on, retireIntervalTicks: 250, maxClockSkewTicks: 500 }
workload: { kind: registers, clients: 4, keys: 3, operations: 300, lists: 1/5, think: 15 }
heal: 2500
converge: 1500
expect:
  register: monotonic reads and read your writes
  acknowledged-writes: holds
  convergence: holds
  unique-versions: holds
