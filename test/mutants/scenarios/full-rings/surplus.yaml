title: A join frees the memory of full nodes although an owner is absent
why: A copy that its node no longer owns gets no more writes, so one that stays shows as a deleted value
seed: 1
cluster: { nodes: 5 }
settings: { maxMemoryBytes: 12000, evictAfterTicks: 0 }
workload: { kind: put-delete, level: quorum, clients: 2, keys: 60, operations: 600, reads: 0, think: 2 }
network: { latency: 1 }
faults:
  - { at: 700, crash: n4 }
  - { at: 1000, join: n5 }
end: 3500
expect: { no-resurrection: holds, agreed-ring: holds, acknowledged-writes: holds }
