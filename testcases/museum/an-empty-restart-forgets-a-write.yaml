title: A replica that restarts empty and votes forgets an acknowledged write
why: >-
  Two of three hold the write. One of them comes back without its log, and makes a quorum with the third that
  truthfully knows nothing
source: Michael, Ports, Sharma, Szekeres, Recovering shared objects without stable storage, DISC 2017
seed: 1
cluster: { nodes: 3 }
settings: { vouchForWhole: off }
network: { latency: { min: 1, max: 3 } }
faults:
  - { at: 490, loss: 100%, from: n1, to: n3, until: 580 }
  - { at: 500, operation: { put: k, value: kept, by: n1 } }
  - { at: 520, disk: { host: n2, rot: 1 } }
  - { at: 521, crash: n2, until: 530 }
  - { at: 540, operation: { read: k, by: n3 } }
  - { at: 1300, operation: { read: k, by: n2 } }
heal: 700
converge: 700
expect: { register: broken }
