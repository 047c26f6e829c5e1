title: Keys move to new nodes, and leave the old ones
source: docs/guide/own-node.md
why: >-
  Three nodes hold all keys when seven more join. A node that is no longer a replica must hand its copy to all replicas and then
  drop it, since it will not get later updates. Before that, requests must succeed within 12 ticks without the third vote.
profile: classic
cluster: { nodes: 10, starts: [0, 0, 30, 100, 100, 100, 100, 100, 100, 100] }
settings: { knockEveryRounds: 4, antiEntropyIntervalTicks: 10 }
faults:
  # Only two nodes are running, which is a quorum.
  - { at: 20, operation: { create: apple, value: v0, by: n1 } }
  - { at: 50, operation: { create: Berlin, value: v1 } }
  - { at: 50, operation: { create: cello, value: old } }
  - { at: 50, operation: { create: D7, value: v3 } }
  - { at: 50, operation: { create: 42nd, value: v5 } }
  # Each of the three nodes is a replica of every key. The coordinator does not hear one of them, and must not wait for it.
  - { at: 63, oneWay: { from: n2, to: n1 }, until: 76 }
  - { at: 63, operation: { create: eagle, value: v4, by: n1, answer: ok, within: 12 } }
  - { at: 63, operation: { read: Berlin, expect: v1, by: n1, within: 12 } }
  - { at: 78, oneWay: { from: n3, to: n1 }, until: 91 }
  - { at: 78, operation: { update: cello, value: v2, by: n1, answer: ok, within: 12 } }
  - { at: 78, operation: { read: Berlin, expect: v1, by: n1, within: 12 } }
  # The old nodes hear of the new ones, but their first copies reach only node 4, which then crashes.
  - { at: 100, oneWay: { from: [n1, n2, n3, n4], to: [n5, n6, n7, n8, n9, n10] }, until: 130 }
  - { at: 129, crash: n4 }
  - { at: 250, operation: { read: apple, expect: v0 } }
  - { at: 250, operation: { read: Berlin, expect: v1 } }
  - { at: 250, operation: { read: cello, expect: v2 } }
  - { at: 250, operation: { read: D7, expect: v3 } }
  - { at: 250, operation: { read: eagle, expect: v4 } }
  - { at: 250, operation: { read: 42nd, expect: v5 } }
end: 600
checkState: true
expect: { expected-reads: holds, expected-answers: holds }
