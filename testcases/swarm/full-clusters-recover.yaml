title: Nodes that are 60 to 95 % full go on taking writes after restarts, lost disks, joins and the loss of a node
why: >-
  An absent owner is removed only if the others have room for its keys. The live keys fit into four nodes, and not into three. So
  a larger ring shrinks, and a ring of four keeps its absent owner and serves with the other three
source: Elasticsearch, the disk-based shard allocation; Ceph, mon_osd_backfillfull_ratio
seed: 1
swarm: { nodes: { min: 4, max: 6 }, tokens: 256, latency: { min: 1, max: 6 }, loss: 0%, faults: [crash, pause, isolate, join], most: 2 }
settings: { maxMemoryBytes: 40000, suspectAfterTicks: 125, removeAfterTicks: 375, evictAfterTicks: 150, joinPatienceTicks: 300,
  offersAtOnce: 16, hintLifeTicks: 1000, bootLikeServer: on, retireIntervalTicks: 250, maxClockSkewTicks: 500 }
workload: { kind: put-delete, level: quorum, clients: 4, keys: 215, operations: 700, reads: 1/10, think: 1, timeout: 100 }
faults:
  - { at: 400, restart: random, disk: lost }
  - { at: 2900, crash: n4 }
  - { at: 5200, operation: { put: later, value: x, by: n1, answer: ok } }
  - { at: 5200, operation: { put: later-2, value: x, by: n2, answer: ok } }
  - { at: 5200, operation: { put: later-3, value: x, by: n3, answer: ok } }
heal: { at: 3000, play: false }
end: 5450
expect: { expected-answers: holds, agreed-ring: holds, acknowledged-writes: holds, no-resurrection: holds }
