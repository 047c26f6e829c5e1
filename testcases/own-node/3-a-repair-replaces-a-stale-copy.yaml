title: A repair replaces a stale copy, and never a newer one
source: docs/guide/own-node.md
why: >-
  One replica misses an update, and another one crashes. The survivors both have the key, so stabilization must
  compare their versions.
profile: classic
cluster: { nodes: 10 }
settings: { antiEntropyIntervalTicks: 10, knockEveryRounds: 4 }
faults:
  - { at: 60, operation: { create: apple, value: old } }
  - { at: 60, operation: { create: Berlin, value: old } }
  - { at: 60, operation: { create: cello, value: old } }
  - { at: 100, partition: { isolate: { replicas-of: apple, ranks: primary } }, until: 105 }
  - { at: 100, operation: { update: apple, value: new } }
  - { at: 120, crash: { replicas-of: apple, ranks: secondary } }
  - { at: 180, partition: { isolate: { replicas-of: Berlin, ranks: secondary } }, until: 185 }
  - { at: 180, operation: { update: Berlin, value: new } }
  - { at: 200, crash: { replicas-of: Berlin, ranks: tertiary } }
  - { at: 260, partition: { isolate: { replicas-of: cello, ranks: tertiary } }, until: 265 }
  - { at: 260, operation: { update: cello, value: new } }
  - { at: 280, crash: { replicas-of: cello, ranks: primary } }
  # No crash follows this update, and the first repairs are lost, so they must be repeated.
  - { at: 340, partition: { isolate: { replicas-of: apple, ranks: tertiary } }, until: 352 }
  - { at: 340, operation: { update: apple, value: last } }
end: 660
checkState: true
expect: { all-answered: holds }
