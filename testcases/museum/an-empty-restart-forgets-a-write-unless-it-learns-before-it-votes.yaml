title: A replica that restarts empty is silent until others have told it what it may have acknowledged
why: >-
  src/store/node/durability/relearning.ts: who lost durable entries vouches for no key before N − W + 1 owners of it have
  told all that they hold
source: Michael, Ports, Sharma, Szekeres, Recovering shared objects without stable storage, DISC 2017
seed: 1
cluster: { nodes: 3 }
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
expect: { register: linearizable, acknowledged-writes: holds, convergence: holds }
