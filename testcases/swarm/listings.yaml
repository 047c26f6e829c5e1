title: No read takes back a value that a page has listed, or brings back a key that it has left out
why: >-
  A page relies only on a version that a quorum has shown, in both rings while a change is pending. The checker counts each
  value and each gap of a page as a read
source: Attiya, Bar-Noy, Dolev, Sharing memory robustly in message-passing systems, JACM 1995
seed: 1
swarm:
  nodes: { min: 3, max: 6 }
  majority: false
  faults: [crash, pause, slow, partition, isolate, oneWay, loss, duplicate, reorder, disk, join, leave, dismiss, change]
settings: { suspectAfterTicks: 125, removeAfterTicks: 375, evictAfterTicks: 400, joinPatienceTicks: 300,
  bootLikeServer: on, retireIntervalTicks: 250, maxClockSkewTicks: 500, confirmIntervalTicks: 5 }
workload: { kind: crud, level: linearizable, clients: 4, keys: 4, operations: 400, reads: 1/3, lists: 1/2, think: 12 }
heal: 3000
converge: 3500
expect: { register: linearizable, acknowledged-writes: holds, convergence: holds }
