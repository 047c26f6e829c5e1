title: Nodes that deleted keys have filled take writes again after restarts, lost disks, joins and the loss of a node
why: >-
  No tombstone is purged while an owner is absent or a change is pending. So a handover takes tombstones beyond the limit, as long as the
  live keys fit, which here they do even on three nodes. Only an early purge can then make room
source: Apache Cassandra, gc_grace_seconds and nodetool removenode
seed: 1
swarm: { nodes: { min: 4, max: 5 }, tokens: 256, latency: { min: 1, max: 6 }, loss: 0%, faults: [crash, pause, isolate, join], most: 2 }
settings: { maxMemoryBytes: 40000, suspectAfterTicks: 125, removeAfterTicks: 375, evictAfterTicks: 150, joinPatienceTicks: 300, antiEntropyIntervalTicks: 40,
  offersAtOnce: 16, minTombstoneTicks: 2500, hintLifeTicks: 100000, bootLikeServer: on, retireIntervalTicks: 100, maxClockSkewTicks: 100 }
workload: { kind: put-delete, level: quorum, clients: 4, keys: 250, operations: 600, reads: 1/10, think: 1, timeout: 100, ttl: 100 }
faults:
  - { at: 400, restart: random, disk: lost }
  - { at: 2900, crash: n4 }
  - { at: 7200, operation: { put: later, value: x, by: n1, answer: ok } }
  - { at: 7200, operation: { put: later-2, value: x, by: n2, answer: ok } }
  - { at: 7200, operation: { put: later-3, value: x, by: n3, answer: ok } }
heal: { at: 3000, play: false }
end: 7450
expect: { expected-answers: holds, agreed-ring: holds, acknowledged-writes: holds, no-resurrection: holds }
