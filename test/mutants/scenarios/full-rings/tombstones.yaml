title: Tombstones neither prevent the removal of an absent owner, nor block its handover
why: They are purged only after it
seed: 1
cluster: { nodes: 4 }
settings: { maxMemoryBytes: 20000, offersAtOnce: 4, evictAfterTicks: 100, hintLifeTicks: 2000 }
workload: { kind: sequential, level: quorum, clients: 1, keys: 110, operations: 110, reads: 0, think: 0, ttl: 50 }
network: { latency: 1 }
faults:
  - { at: 1400, crash: n4 }
  - { at: 4900, operation: { put: later, value: x, by: n1, answer: ok } }
end: 5000
expect: { expected-answers: holds, agreed-ring: holds, acknowledged-writes: holds }
