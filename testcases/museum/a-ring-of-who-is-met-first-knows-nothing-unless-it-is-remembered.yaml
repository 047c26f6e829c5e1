title: After a restart of all, nobody answers for who is not back yet
why: >-
  src/store/node/node.ts: a node that starts again goes on from the ring it last knew, and who is in it is asked
source: Michael, Ports, Sharma, Szekeres, Recovering shared objects without stable storage, DISC 2017
seed: 1
cluster: { nodes: 5 }
settings: { agreedRing: off }
network: { latency: { min: 1, max: 3 } }
faults:
  - { at: 400, operation: { put: kiwi, value: red, by: n1 } }
  - { at: 500, crash: [n2, n3, n4], until: 700 }
  - { at: 500, crash: [n1, n5], until: 510 }
  - { at: 600, operation: { read: kiwi, by: n5 } }
  - { at: 1900, operation: { read: kiwi, by: n2 } }
heal: 1000
converge: 1000
expect: { register: linearizable, acknowledged-writes: holds, convergence: holds }
