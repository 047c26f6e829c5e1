title: A slow clock loses no acknowledged write, where a version is above all that its coordinator has seen
why: >-
  src/store/node/core/coordinator/logical-clock.ts: a counter is above every counter seen; the clock only helps and never
  decides
source: Kingsbury, Jepsen, Riak and Cassandra, and The trouble with timestamps, 2013
seed: 1
cluster: { nodes: 3, consistency: linearizable }
network: { latency: { min: 1, max: 3 } }
faults:
  - { at: 300, clock: { host: n2, offset: -100 } }
  - { at: 500, operation: { put: k, value: first, by: n1 } }
  - { at: 550, operation: { put: k, value: second, by: n2 } }
  - { at: 580, operation: { read: k, by: n3 } }
heal: 700
converge: 700
expect: { register: linearizable, acknowledged-writes: holds, convergence: holds }
