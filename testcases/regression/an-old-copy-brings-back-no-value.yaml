title: An old copy of a disk brings back no value that was purged before the ring changed
why: The change voids the purge floors, so the node itself must hold back and drop what no other replica lists
source: Apache Cassandra, gc_grace_seconds and zombie data
seed: 1
cluster: { nodes: 4 }
settings: { hintLifeTicks: 500, antiEntropyIntervalTicks: 60, bootLikeServer: on }
faults:
  - { at: 300, operation: { put: plum, value: red, by: n1 } }
  - { at: 300, operation: { put: pear, value: green, by: n1 } }
  - { at: 1000, operation: { delete: plum, by: n1 } }
  - { at: 1000, operation: { delete: pear, by: n1 } }
  - { at: 2500, leave: n4 }
  - { at: 3500, crash: n3 }
  - { at: 3500, restart: n3, disk: { older: 2800 } }
heal: 3600
converge: 1500
expect: { no-resurrection: holds }
