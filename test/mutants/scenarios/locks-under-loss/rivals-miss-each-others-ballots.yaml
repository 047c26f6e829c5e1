title: Every swap of a lock is linearizable while its coordinators miss each other's ballots
cluster: { nodes: 6, tokens: 4 }
network: { latency: { min: 1, max: 3 }, loss: 5% }
workload: { kind: locks, clients: 6, keys: 2, ttl: 100, think: 5, timeout: 400, retries: 1 }
faults:
  - { at: 1500, clock: { host: n2, offset: 5000 } }
heal: 3000
converge: 500
expect: { fenced-lock: holds, register: linearizable }
