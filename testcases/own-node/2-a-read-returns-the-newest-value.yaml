title: A read returns the newest value of its quorum
source: docs/guide/own-node.md
why: >-
  One replica is cut off during a write, and is back just in time for a read. The replies then differ, and neither
  the first nor the last of them need be the newest.
profile: classic
cluster: { nodes: 10 }
settings: { antiEntropyIntervalTicks: 10 }
faults:
  - { at: 60, operation: { create: apple, value: old } }
  - { at: 60, operation: { create: Berlin, value: old } }
  - { at: 60, operation: { create: cello, value: old } }
  - { at: 60, operation: { create: D7, value: old } }
  - { at: 60, operation: { create: eagle, value: old } }
  - { at: 60, operation: { create: 42nd, value: old } }
  - { at: 100, partition: { isolate: { replicas-of: apple, ranks: primary } }, until: 105 }
  - { at: 100, operation: { update: apple, value: new } }
  - { at: 105, operation: { read: apple } }
  - { at: 105, operation: { read: apple } }
  - { at: 130, partition: { isolate: { replicas-of: Berlin, ranks: secondary } }, until: 135 }
  - { at: 130, operation: { update: Berlin, value: new } }
  - { at: 135, operation: { read: Berlin } }
  - { at: 135, operation: { read: Berlin } }
  - { at: 160, partition: { isolate: { replicas-of: cello, ranks: tertiary } }, until: 165 }
  - { at: 160, operation: { update: cello, value: new } }
  - { at: 165, operation: { read: cello } }
  - { at: 165, operation: { read: cello } }
  - { at: 190, partition: { isolate: { replicas-of: D7, ranks: primary } }, until: 195 }
  - { at: 190, operation: { update: D7, value: new } }
  - { at: 195, operation: { read: D7 } }
  - { at: 195, operation: { read: D7 } }
  - { at: 220, partition: { isolate: { replicas-of: eagle, ranks: secondary } }, until: 225 }
  - { at: 220, operation: { update: eagle, value: new } }
  - { at: 225, operation: { read: eagle } }
  - { at: 225, operation: { read: eagle } }
  - { at: 250, partition: { isolate: { replicas-of: 42nd, ranks: tertiary } }, until: 255 }
  - { at: 250, operation: { update: 42nd, value: new } }
  - { at: 255, operation: { read: 42nd } }
  - { at: 255, operation: { read: 42nd } }
  # A replica that has missed a create finds no value, which does not mean that there is none.
  - { at: 280, partition: { isolate: { replicas-of: fig, ranks: primary } }, until: 285 }
  - { at: 280, operation: { create: fig, value: new } }
  - { at: 285, operation: { read: fig } }
  - { at: 300, partition: { isolate: { replicas-of: Gdansk, ranks: secondary } }, until: 305 }
  - { at: 300, operation: { create: Gdansk, value: new } }
  - { at: 305, operation: { read: Gdansk } }
  - { at: 320, partition: { isolate: { replicas-of: h2o, ranks: tertiary } }, until: 325 }
  - { at: 320, operation: { create: h2o, value: new } }
  - { at: 325, operation: { read: h2o } }
end: 650
checkState: true
expect: { quorum-reads: holds, all-answered: holds }
