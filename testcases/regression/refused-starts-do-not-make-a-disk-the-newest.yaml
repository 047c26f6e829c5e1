title: Starts that were refused do not make a disk the newest
why: >-
  A copy of n2 runs and takes writes, while the original starts twice and is refused. The original then has the higher
  incarnation, and must still relearn what the copy has acknowledged
source: swarm/copied-disks-lose-nothing, seed 50924
seed: 50924
cluster: { nodes: 4, replicas: 3, introducers: [n1, n2, n3, n4] }
swarm: { faults: [copied, latency, clock], most: 6, majority: false }
settings: { suspectAfterTicks: 75, removeAfterTicks: 375, antiEntropyIntervalTicks: 3000 }
network: { latency: { min: 1, max: 5 }, loss: 20% }
workload: { kind: registers, level: linearizable, clients: 4, keys: 3, operations: 300, reads: 1/3, think: 10 }
heal: 2500
converge: 4000
expect: { register: linearizable }
