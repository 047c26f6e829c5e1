title: A node joins although its first messages are lost, and joins again after a partition
source: docs/guide/own-node.md
why: >-
  Node 7 is cut off when it starts, so it must contact the introducer more than once. Later, node 4 is cut off for so
  long that both sides remove each other. They only meet again if a node keeps contacting removed members.
profile: classic
cluster: { nodes: 10 }
settings: { knockEveryRounds: 4 }
faults:
  - { at: 0, partition: [[n7], [n1, n2, n3, n4, n5, n6, n8, n9, n10]], until: 30 }
  - { at: 60, partition: { isolate: n4 }, until: 100 }
end: 400
checkState: true
expect: { ring-agreement: holds }
