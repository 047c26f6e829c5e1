title: The replicas agree after concurrent writes
source: docs/guide/own-node.md
why: >-
  Three updates of a key begin in the same tick, while messages are duplicated and reordered. Any of them may win, but
  it must win on all replicas. A vote that arrives twice must count once, and a lost vote is no refusal.
profile: classic
cluster: { nodes: 10 }
settings: { antiEntropyIntervalTicks: 10, knockEveryRounds: 4 }
faults:
  - { at: 50, duplicate: 100%, until: 240 }
  - { at: 60, operation: { create: apple, value: old } }
  - { at: 60, operation: { create: Berlin, value: old } }
  - { at: 60, operation: { create: cello, value: old } }
  - { at: 60, operation: { create: D7, value: old } }
  - { at: 60, operation: { create: eagle, value: old } }
  - { at: 60, operation: { create: 42nd, value: old } }
  - { at: 60, operation: { create: fig, value: old } }
  # All replicas refuse this create. Their first votes are lost, and they must refuse it again.
  - { at: 70, oneWay: { from: [n2, n3, n4, n5, n6, n7, n8, n9, n10], to: n1 }, until: 73 }
  - { at: 70, operation: { create: fig, value: refused, by: n1 } }
  # All replicas accept this create. Their first votes are lost, and they must accept it again after the update.
  - { at: 80, oneWay: { from: [n2, n3, n4, n5, n6, n7, n8, n9, n10], to: n1 }, until: 83 }
  - { at: 80, operation: { create: nut, value: old, by: n1 } }
  - { at: 81, operation: { update: nut, value: new, by: n2 } }
  - { at: 90, reorder: 1/2, by: 4, until: 200 }
  - { at: 100, operation: { update: apple, value: red } }
  - { at: 100, operation: { update: apple, value: green } }
  - { at: 100, operation: { update: apple, value: blue } }
  - { at: 110, operation: { update: Berlin, value: red } }
  - { at: 110, operation: { update: Berlin, value: green } }
  - { at: 110, operation: { update: Berlin, value: blue } }
  - { at: 120, operation: { update: cello, value: red } }
  - { at: 120, operation: { update: cello, value: green } }
  - { at: 120, operation: { update: cello, value: blue } }
  - { at: 130, operation: { update: D7, value: red } }
  - { at: 130, operation: { update: D7, value: green } }
  - { at: 130, operation: { update: D7, value: blue } }
  - { at: 140, operation: { update: eagle, value: red } }
  - { at: 140, operation: { update: eagle, value: green } }
  - { at: 140, operation: { update: eagle, value: blue } }
  - { at: 150, operation: { update: 42nd, value: red } }
  - { at: 150, operation: { update: 42nd, value: green } }
  - { at: 150, operation: { update: 42nd, value: blue } }
  # These writes share their coordinator too.
  - { at: 160, operation: { create: grape, value: old } }
  - { at: 160, operation: { create: Hanoi, value: old } }
  - { at: 160, operation: { create: iris, value: old } }
  - { at: 160, operation: { create: J9, value: old } }
  - { at: 185, operation: { update: grape, value: red, by: n2 } }
  - { at: 185, operation: { update: grape, value: green, by: n2 } }
  - { at: 185, operation: { update: Hanoi, value: red, by: n2 } }
  - { at: 185, operation: { update: Hanoi, value: green, by: n2 } }
  - { at: 185, operation: { update: iris, value: red, by: n2 } }
  - { at: 185, operation: { update: iris, value: green, by: n2 } }
  - { at: 185, operation: { update: J9, value: red, by: n2 } }
  - { at: 185, operation: { update: J9, value: green, by: n2 } }
  # Only one replica can be reached, and its vote arrives twice.
  - { at: 220, partition: { isolate: { replicas-of: fig, ranks: [secondary, tertiary] } }, until: 225 }
  - { at: 220, operation: { update: fig, value: red } }
  - { at: 220, operation: { update: fig, value: green } }
  - { at: 220, operation: { update: fig, value: blue } }
  # Some of these requests arrive long after the next update.
  - { at: 250, reorder: 1/3, by: 100, until: 251 }
  - { at: 250, operation: { update: apple, value: late } }
  - { at: 250, operation: { update: Berlin, value: late } }
  - { at: 250, operation: { update: cello, value: late } }
  - { at: 250, operation: { update: D7, value: late } }
  - { at: 250, operation: { update: eagle, value: late } }
  - { at: 250, operation: { update: 42nd, value: late } }
  - { at: 256, operation: { update: apple, value: last } }
  - { at: 256, operation: { update: Berlin, value: last } }
  - { at: 256, operation: { update: cello, value: last } }
  - { at: 256, operation: { update: D7, value: last } }
  - { at: 256, operation: { update: eagle, value: last } }
  - { at: 256, operation: { update: 42nd, value: last } }
  # The replicas store these keys, but no vote reaches the coordinator.
  - { at: 360, oneWay: { from: [n2, n3, n4, n5, n6, n7, n8, n9, n10], to: n1 }, until: 395 }
  - { at: 360, operation: { create: kiwi, value: new, by: n1 } }
  - { at: 360, operation: { create: Lima, value: new, by: n1 } }
  - { at: 360, operation: { create: moon, value: new, by: n1 } }
end: 700
checkState: true
expect: { all-answered: holds }
