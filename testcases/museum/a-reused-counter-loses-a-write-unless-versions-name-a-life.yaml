title: A write that was not flushed costs no later one, where versions name the life of their writer
why: >-
  src/store/node/core/coordinator/logical-clock.ts: a version is counter, writer and incarnation, and each start is another
  incarnation; an equal counter of an earlier life is another version, so it is stored or superseded, never taken
  for the same
source: >-
  Riak issue basho/riak_kv#679, Possible data loss on corruption of coordinating node replica, 2013; fixed by #1094,
  2015
seed: 1
cluster: { nodes: 3 }
network: { latency: { min: 1, max: 3 } }
faults:
  - { at: 300, clock: { host: n3, offset: 3000 } }
  - { at: 400, operation: { put: k, value: base, by: n3 } }
  - { at: 500, disk: { host: n1, stall: true }, until: 520 }
  - { at: 501, operation: { put: k, value: first, by: n1 } }
  - { at: 515, crash: n1, until: 525 }
  - { at: 530, operation: { put: k, value: second, by: n1 } }
  - { at: 560, operation: { read: k, by: n2 } }
heal: 600
converge: 700
expect: { unique-versions: holds, register: linearizable, acknowledged-writes: holds, convergence: holds }
