title: A second start does not hide that a disk is an older copy
why: >-
  n3 starts with an old copy of its disk, and starts again before any owner has heard of it. The owners do not know the
  process in between, but that must not make them believe that the disk is newer than what they remember
source: swarm/older-disks-lose-nothing, seed 50257
seed: 50257
cluster: { nodes: 3, replicas: 3, introducers: [n1, n2, n3] }
swarm: { faults: [older, crash, latency, clock], most: 8 }
settings: { suspectAfterTicks: 75, removeAfterTicks: 375, antiEntropyIntervalTicks: 3000 }
network: { latency: { min: 1, max: 5 }, loss: 20% }
workload: { kind: registers, level: linearizable, clients: 4, keys: 3, operations: 300, reads: 1/3, think: 10 }
heal: 2500
converge: 4000
expect: { register: linearizable }
