title: A lock changes hands only when it is released or its lease has run out
cluster: { nodes: 3 }
network: { latency: { min: 1, max: 3 } }
workload: { kind: locks, clients: 4, keys: 2, ttl: 200, think: 5, timeout: 600 }
faults:
  - { at: 2500, clock: { host: n2, offset: 5000 } }
heal: 4000
converge: 500
expect: { fenced-lock: holds }
