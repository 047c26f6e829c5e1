title: A short run that reaches most of the code, for V8's code cache
cluster: { nodes: 4 }
network: { latency: { min: 1, max: 9 } }
workload: { kind: registers, operations: 12 }
faults:
  - { at: 200, crash: n2, until: 250 }
heal: 300
converge: 100
expect: { acknowledged-writes: holds, convergence: holds, exact-replicas: holds, no-fabricated-value: holds }
