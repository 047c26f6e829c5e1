title: A write that a replica refused is refused by its next life too, where it names the life that it is meant for
why: >-
  src/store/node/node.ts: a write names the life of each replica that it goes to, and no other one takes it
source: >-
  Riak issue basho/riak_kv#679, Possible data loss on corruption of coordinating node replica, 2013; own, the same
  between two lives of a replica
seed: 1
cluster: { nodes: 5 }
settings: { judgeByQuorum: off, antiEntropyIntervalTicks: 0 }
network: { latency: { min: 1, max: 3 } }
faults:
  - { at: 300, clock: { host: n4, offset: 2000 } }
  - { at: 400, operation: { put: k15, value: old, by: n5 } }
  - { at: 400, operation: { put: k19, value: old, by: n5 } }
  - { at: 400, operation: { put: k27, value: old, by: n5 } }
  - { at: 400, operation: { put: k37, value: old, by: n5 } }
  - { at: 400, operation: { put: k42, value: old, by: n5 } }
  - { at: 400, operation: { put: k61, value: old, by: n5 } }
  - { at: 400, operation: { put: k63, value: old, by: n5 } }
  - { at: 400, operation: { put: k128, value: old, by: n5 } }
  - { at: 499, duplicate: 100%, from: n4, until: 501 }
  - { at: 499, latency: { fast: { min: 1, max: 5 }, slow: { min: 70, max: 80 }, tail: 1/4 }, from: n4, until: 501 }
  - { at: 500, operation: { create: k15, value: late, by: n4 } }
  - { at: 500, operation: { create: k19, value: late, by: n4 } }
  - { at: 500, operation: { create: k27, value: late, by: n4 } }
  - { at: 500, operation: { create: k37, value: late, by: n4 } }
  - { at: 500, operation: { create: k42, value: late, by: n4 } }
  - { at: 500, operation: { create: k61, value: late, by: n4 } }
  - { at: 500, operation: { create: k63, value: late, by: n4 } }
  - { at: 500, operation: { create: k128, value: late, by: n4 } }
  - { at: 520, operation: { delete: k15, by: n5 } }
  - { at: 520, operation: { delete: k19, by: n5 } }
  - { at: 520, operation: { delete: k27, by: n5 } }
  - { at: 520, operation: { delete: k37, by: n5 } }
  - { at: 520, operation: { delete: k42, by: n5 } }
  - { at: 520, operation: { delete: k61, by: n5 } }
  - { at: 520, operation: { delete: k63, by: n5 } }
  - { at: 520, operation: { delete: k128, by: n5 } }
  - { at: 550, crash: [n1, n2, n3], until: 551 }
heal: 700
converge: 700
expect: { one-outcome: holds, no-fabricated-value: holds }
