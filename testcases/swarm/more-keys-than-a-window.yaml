title: Nothing is lost or left behind when a change of the ring moves many more keys than fit into a window
why: >-
  A window of two offers does to 60 keys what the usual one does to a large store: crashes, partitions and further changes
  meet a hand-over whose cursor is in the middle, and hash trees that are half built. The log is compacted by its bytes alone
source: Groce et al., Swarm testing, ISSTA 2012; Zhou et al., FoundationDB, SIGMOD 2021, §4
seed: 94
swarm:
  nodes: { min: 4, max: 7 }
  majority: false
  faults: [crash, pause, slow, partition, isolate, oneWay, loss, duplicate, reorder, disk, join, leave, dismiss, change]
settings:
  { offersAtOnce: 2, offerRetryTicks: 20, snapshotAfterEntries: 1000000, snapshotAfterBytes: 200, evictAfterTicks: 400, joinPatienceTicks: 300,
  bootLikeServer: on, retireIntervalTicks: 250, maxClockSkewTicks: 500 }
workload: { kind: cas, level: cas, clients: 4, keys: 60, operations: 400, reads: 1/3, think: 12 }
heal: 3000
# With this window a change takes up to 1 700 ticks, and each of seven nodes may need its own after the heal.
converge: 12000
expect: { register: linearizable, acknowledged-writes: holds, convergence: holds, exact-replicas: holds, ring-agreement: holds }
