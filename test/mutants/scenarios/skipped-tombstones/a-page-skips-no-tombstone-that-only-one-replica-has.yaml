title: A page skips no tombstone that only one replica has
why: >-
  n1 has the deletion, n3 the value, and n2 neither. A page from n1 and n2 sees no value, but must not leave the key out,
  since a read from n2 and n3 then finds it
settings: { suspectAfterTicks: 50000, removeAfterTicks: 90000, hintBytes: 0, antiEntropyIntervalTicks: 0, confirmIntervalTicks: 2,
  level: linearizable }
cluster: { nodes: 3, starts: 0 }
network: { latency: 5 }
workload: { kind: registers, clients: 6, keys: 1, operations: 12, lists: 1, start: 1310, timeout: 80 }
faults:
  - { at: 395, partition: [[n1, n3], [n2]], until: 1300 }
  - { at: 400, operation: { put: k0, value: red, by: n1 } }
  # n3 gets the ballot of the deletion, but not its tombstone.
  - { at: 450, operation: { delete: k0, by: n1 } }
  - { at: 455, loss: 100%, from: n1, to: n3, until: 750 }
  - { at: 1300, partition: [[n1, n2], [n3]], until: 1500 }
  - { at: 1500, partition: [[n2, n3], [n1]], until: 1700 }
  - { at: 1520, operation: { read: k0, by: n3 } }
  - { at: 1720, operation: { put: k0, value: blue, by: n1 } }
heal: 1800
converge: 400
expect: { register: linearizable }
