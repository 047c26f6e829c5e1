title: Keys that are read and written stay atomic registers in every partition, whoever crashes
why: Two majorities of a fixed group meet, and what a majority has on its disks is never lost; while none is together nobody answers
source: Attiya, Bar-Noy, Dolev, Sharing memory robustly in message-passing systems, JACM 1995; Kingsbury, Jepsen, partitions
seed: 54
swarm:
  nodes: { min: 3, max: 6 }
  majority: false
  faults: [crash, pause, slow, partition, flapping, primary, isolate, oneWay, clog, loss, duplicate, reorder, clock, disk, swizzle]
settings: { suspectAfterTicks: 400, removeAfterTicks: 100000,
  bootLikeServer: on, retireIntervalTicks: 250, maxClockSkewTicks: 500 }
workload: { kind: registers, level: linearizable, clients: 4, keys: 3, operations: 240, think: 15 }
heal: 2500
converge: 1500
expect: { register: linearizable, acknowledged-writes: holds, convergence: holds }
