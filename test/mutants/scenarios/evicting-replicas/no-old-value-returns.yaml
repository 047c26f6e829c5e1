title: No overwritten value returns when replicas evict
why: One node misses many writes, which the others evict before it is back
settings: { suspectAfterTicks: 50000, removeAfterTicks: 90000, capacityEntries: 6, hintLifeTicks: 0 }
cluster: { nodes: 3, starts: 0 }
network: { latency: { min: 1, max: 6 } }
workload: { kind: put-delete, clients: 3, keys: 14, operations: 300, reads: 1/2, start: 150, think: 4 }
faults:
  - { at: 400, crash: n3, until: 900 }
  - { at: 1300, crash: n1, until: 1800 }
heal: 3000
converge: 900
expect: { staleness: holds }
