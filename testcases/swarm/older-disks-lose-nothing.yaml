title: Disks that are older copies lose nothing that was acknowledged
why: >-
  A copy of a disk has forgotten acknowledged writes. With a lossy network one other replica may lack them too, and together
  they would deny them. While no more than one host at a time comes back with such a disk, the others know what it lacks, and
  it is silent until they have told it
source: Michael et al., Recovering shared objects without stable storage, DISC 2017
seed: 27
cluster: { nodes: 3, replicas: 3, introducers: [n1, n2, n3] }
swarm: { faults: [older, crash, latency, clock], most: 8 }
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
