title: Keys that are read and written stay atomic registers though disks rot
why: Who may have forgotten an acknowledgement says nothing; the others of every quorum that it was in remember
source: Michael et al., Recovering shared objects without stable storage, DISC 2017
seed: 58
swarm:
  nodes: { min: 3, max: 5 }
  replicas: 5
  faults: [rot, crash, pause, partition, flapping, isolate, oneWay, loss, duplicate, reorder, latency, clock, disk]
settings: { suspectAfterTicks: 400, removeAfterTicks: 100000,
  bootLikeServer: on, retireIntervalTicks: 250, maxClockSkewTicks: 500 }
workload: { kind: registers, level: linearizable, clients: 4, keys: 3, operations: 240, think: 15 }
heal: 2500
converge: 1500
expect: { register: linearizable, acknowledged-writes: holds, convergence: holds }
