title: A second process of a node, started from a copy of its disk, loses nothing that was acknowledged
why: >-
  Both call themselves the same node, and each knows what the other does not. The other owners grant one of them, durably, and
  refuse the other until it has learned what it lacks
source: Michael et al., Recovering shared objects without stable storage, DISC 2017
seed: 25
cluster: { nodes: 4, replicas: 3, introducers: [n1, n2, n3, n4] }
swarm: { faults: [copied, latency, clock], most: 6, majority: false }
settings: { suspectAfterTicks: 75, removeAfterTicks: 375, antiEntropyIntervalTicks: 3000,
  bootLikeServer: on, retireIntervalTicks: 250, maxClockSkewTicks: 500 }
network: { latency: { min: 1, max: 5 }, loss: 20% }
workload: { kind: registers, level: linearizable, clients: 4, keys: 3, operations: 300, reads: 1/3, think: 10 }
heal: 2500
converge: 4000
expect:
  acknowledged-writes: holds
  register: linearizable
  convergence: holds
  unique-versions: holds
  one-outcome: holds
