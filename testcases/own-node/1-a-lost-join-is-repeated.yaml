title: A node joins although its first messages are lost
why: >-
  Node 7 is cut off when it starts. If it contacts the introducer only once, no other node ever hears of it.
profile: classic
cluster: { nodes: 10 }
faults:
  - { at: 0, partition: [[n7], [n1, n2, n3, n4, n5, n6, n8, n9, n10]], until: 30 }
end: 400
checkState: true
expect: { ring-agreement: holds }
