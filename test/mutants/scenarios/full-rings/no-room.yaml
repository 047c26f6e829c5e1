title: An absent owner stays if the others have no room for its keys
why: Its removal would fill them, and stop all writes
seed: 1
cluster: { nodes: 4 }
settings: { maxMemoryBytes: 20000, offersAtOnce: 4, evictAfterTicks: 100 }
workload: { kind: sequential, level: quorum, clients: 1, keys: 94, operations: 94, reads: 0, think: 0 }
network: { latency: 1 }
faults:
  - { at: 1400, crash: n4 }
  - { at: 2900, operation: { put: later, value: x, by: n1, answer: ok } }
end: 3000
expect: { expected-answers: holds, agreed-ring: holds, acknowledged-writes: holds }
