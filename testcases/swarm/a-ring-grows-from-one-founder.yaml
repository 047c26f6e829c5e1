title: A ring that one node founds loses nothing while the others join it under load
why: >-
  Every real cluster starts this way. The nodes have the settings of real ones: they claim their IDs, compare clocks before they join,
  retire promises, and ask only a majority at first
source: Ongaro, Ousterhout, Raft, ATC 2014, §6
cluster: { nodes: 4 }
swarm: { faults: [crash, pause, partition, duplicate, reorder, clock, disk], most: 3, latency: { min: 1, max: 8 } }
settings: { bootLikeServer: on, retireIntervalTicks: 250, maxClockSkewTicks: 500, readAsksAll: false, queryAsksAll: false }
workload: { kind: churn, level: cas, clients: 3, keys: 12, operations: 150, think: 30 }
faults:
  - { at: 100, join: n2 }
  - { at: 100, join: n3 }
  - { at: 200, join: n4 }
heal: 2500
converge: 3500
expect: { ring-agreement: holds, agreed-ring: holds, acknowledged-writes: holds, register: linearizable, convergence: holds }
