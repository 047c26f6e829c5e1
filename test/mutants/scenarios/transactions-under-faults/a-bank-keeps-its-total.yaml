title: A bank keeps its total while coordinators are paused and values expire
cluster: { nodes: 3 }
network: { latency: { min: 1, max: 3 } }
workload: { kind: bank, clients: 4, keys: 6, reads: 1/3, ttl: 80, think: 5, timeout: 600, retries: 2 }
faults:
  - { at: 800, pause: n1, until: 1100 }
  - { at: 1400, pause: n2, until: 1700 }
  - { at: 2000, pause: n3, until: 2300 }
heal: 2500
converge: 1000
expect: { bank: holds }
