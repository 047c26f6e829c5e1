title: Compare-and-set stays linearizable when requests are sent again
why: A replica repeats its first promise or acceptance, although it may have promised a higher ballot since
source: Groce et al., Swarm testing, ISSTA 2012
seed: 1
swarm:
  nodes: { min: 3, max: 6 }
  faults: [crash, pause, slow, partition, isolate, oneWay, loss, duplicate, reorder, latency, disk, join, leave]
settings: { resendIntervalTicks: 15, bootLikeServer: on, retireIntervalTicks: 250, maxClockSkewTicks: 500 }
workload: { kind: cas, level: cas, clients: 4, keys: 4, operations: 300, reads: 1/3, think: 10 }
heal: 2500
converge: 3000
expect: { register: linearizable, acknowledged-writes: holds, convergence: holds }
