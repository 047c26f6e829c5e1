title: After a restart of all, who is back first answers for the others
why: >-
  n1 and n5 meet again while the three replicas of the key are still down, take themselves for the whole ring, and are a quorum
  that knows nothing
source: Michael, Ports, Sharma, Szekeres, Recovering shared objects without stable storage, DISC 2017
seed: 1
cluster: { nodes: 5 }
settings: { agreedRing: off, rememberMembers: off }
network: { latency: { min: 1, max: 3 } }
faults:
  - { at: 400, operation: { put: kiwi, value: red, by: n1 } }
  - { at: 500, crash: [n2, n3, n4], until: 700 }
  - { at: 500, crash: [n1, n5], until: 510 }
  - { at: 600, operation: { read: kiwi, by: n5 } }
  - { at: 1900, operation: { read: kiwi, by: n2 } }
heal: 1000
converge: 1000
expect: { register: broken }
