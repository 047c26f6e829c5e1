title: Tokens rise although locks are deleted and purged, and clocks differ
cluster: { nodes: 3, tokens: 4 }
settings: { antiEntropyIntervalTicks: 10 }
network: { latency: { min: 1, max: 3 }, loss: 2% }
workload: { kind: locks, clients: 4, keys: 8, ttl: 60, think: 30, timeout: 400, retries: 1 }
faults:
  - { at: 300, clock: { host: n2, offset: 5000 } }
heal: 3000
converge: 500
expect: { fenced-lock: holds }
