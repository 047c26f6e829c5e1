title: Values survive random requests and faults
source: docs/guide/own-node.md
why: >-
  The seed chooses the requests, the partitions and the fate of each message. A message may be lost (5%), arrive twice,
  or be up to 3 ticks late. The network may split in any way for 5 ticks. One node at a time joins, is cut off alone for
  60 ticks, crashes for good, or restarts empty after 6 ticks, and your nodes then get 60 ticks to repair. Node 1 never
  crashes, and clocks agree. Each request needs an answer, no read or not-found may be more than 60 ticks out of date,
  and at the end each key's last value must be on exactly its three replicas.
profile: classic
cluster: { nodes: 5 }
settings: { antiEntropyIntervalTicks: 10, knockEveryRounds: 4, readCountsAnswers: on, resendIntervalTicks: 3 }
workload: { kind: crud, clients: 8, keys: 30, operations: 1000, start: 50, think: 3, timeout: 30 }
faults:
  # Nothing is lost yet, so these reads must succeed. No checker demands that of the random ones.
  - { at: 40, operation: { create: apple, value: red } }
  - { at: 41, operation: { create: olive, value: green } }
  - { at: 42, operation: { create: almond, value: ripe } }
  - { at: 50, slow: { replicas-of: apple, ranks: [secondary, tertiary] }, by: 3, until: 60 }
  - { at: 50, operation: { read: apple, expect: red } }
  - { at: 51, operation: { read: apple, expect: red } }
  - { at: 60, duplicate: 10%, until: 400 }
  - { at: 60, reorder: 30%, by: 3, until: 400 }
  - { at: 80, loss: 5%, until: 400 }
  - { at: 80, partition: majority, until: 85 }
  - { at: 100, partition: minority, until: 105 }
  - { at: 130, join: n5 }
  - { at: 190, partition: { isolate: random }, until: 250 }
  # The node that is cut off must not call a key missing. With hashKey and hashNode, none of these nodes is a replica of its key.
  - { at: 240, operation: { update: apple, value: one, by: n1 } }
  - { at: 241, operation: { update: almond, value: two, by: n2 } }
  - { at: 242, operation: { update: olive, value: three, by: n3 } }
  - { at: 246, operation: { update: apple, value: four, by: n4 } }
  - { at: 247, operation: { update: almond, value: five, by: n5 } }
  - { at: 310, crash: n3 }
  # Nobody notices this restart. It comes last, since a change of the ring would repair it. The replicas of olive include
  # node 2, and neither they nor the value have changed for long.
  - { at: 370, crash: n2, until: 376 }
# The clients stop at tick 400, and node 3 stays down.
heal: { at: 400, play: false }
converge: 0
end: 701
# Unlike checkState, exact-replicas also judges the built-in node after a restart.
expect: { all-answered: holds, staleness: at most 60 ticks, exact-replicas: holds }
