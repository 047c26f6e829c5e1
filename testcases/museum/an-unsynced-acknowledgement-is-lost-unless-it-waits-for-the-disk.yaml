title: No write that was acknowledged is lost when the power fails
why: >-
  src/store/node/durability/write-ahead-log.ts: no acknowledgement leaves before all entries appended before it are durable; the
  write that the power cut short is told to be unknown
source: >-
  Kingsbury, Jepsen, Elasticsearch 1.5.0, 2015 (its log was flushed every 5 seconds); likewise Redis with
  appendfsync everysec
seed: 1
cluster: { nodes: 3 }
network: { latency: { min: 1, max: 3 } }
faults:
  - { at: 400, disk: { host: all, slow: 20 }, until: 600 }
  - { at: 450, operation: { put: k, value: old, by: n1 } }
  - { at: 500, operation: { put: k, value: new, by: n1 } }
  - { at: 510, crash: all, until: 530 }
  - { at: 650, operation: { read: k, by: n2 } }
heal: 700
converge: 700
expect: { acknowledged-writes: holds, register: linearizable, convergence: holds }
