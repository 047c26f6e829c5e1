title: Full stops under load lose nothing, also if the first node returns first and without its disk
why: The nodes found and join their cluster as real ones do, under faults from the start
source: etcd, disaster recovery
swarm:
  nodes: { min: 3, max: 5 }
  replicas: { min: 3, max: 3 }
  latency: { min: 1, max: 8 }
  majority: false
  faults: [pause, partition, isolate, oneWay, duplicate, reorder, skew]
settings:
  { runLikeServer: on, expectedOwners: 3, maxClockSkewTicks: 2000, retireIntervalTicks: 1000, evictAfterTicks: 0, ringIntervalTicks: 100,
    gossipIntervalTicks: 100, suspectAfterTicks: 500, removeAfterTicks: 1500, antiEntropyIntervalTicks: 1000 }
workload: { kind: registers, level: linearizable, clients: 3, keys: 6, operations: 200, start: 1500, think: 120 }
faults:
  - { at: 1650, restart: random }
  - { at: 4000, crash: all, until: 4100 }
  - { at: 7000, crash: all, until: 9500 }
  - { at: 7100, restart: n1, disk: lost }
  - { at: 9000, restart: random }
heal: 11000
converge: 6000
expect: { register: linearizable, acknowledged-writes: holds, ring-agreement: holds, convergence: holds }
