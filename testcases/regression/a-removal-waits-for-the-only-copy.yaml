title: An absent owner that may have the only copy of a write is not removed automatically
why: >-
  Nodes 2 and 3 acknowledge writes that node 4 misses. Node 2 then loses them with its disk, so its handover proves nothing,
  and the removal of node 3 must wait for that node or for an operator
source: Ceph, unfound objects and ceph osd lost
seed: 1
cluster: { nodes: 5 }
settings: { evictAfterTicks: 1000, bootLikeServer: on, hintLifeTicks: 0, antiEntropyIntervalTicks: 0 }
workload: { kind: registers, level: quorum, clients: 4, keys: 60, operations: 120, reads: 0, start: 500, think: 1, coordinator: one }
faults:
  - { at: 400, partition: [[n4], [n1, n2, n3, n5]], until: 1000 }
  - { at: 1000, crash: n3 }
  - { at: 1000, restart: n2, disk: { older: 700 } }
  - { at: 4000, restart: n3 }
heal: 4100
converge: 2000
expect: { acknowledged-writes: holds, agreed-ring: holds }
