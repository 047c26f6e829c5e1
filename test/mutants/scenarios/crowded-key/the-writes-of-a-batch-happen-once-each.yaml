title: The writes that share a ballot happen once each, and in order
why: The network has a long tail, so a batch often loses its ballot after a replica has stored it
settings: { suspectAfterTicks: 50000, removeAfterTicks: 90000, operationTimeoutTicks: 1000 }
cluster: { nodes: 3, starts: 0 }
network:
  latency: { fast: { min: 1, max: 6 }, slow: { min: 20, max: 80 }, tail: 1/4 }
  loss: 4%
  duplicate: 2%
workload: { kind: crud, level: linearizable, clients: 10, keys: 1, operations: 300, reads: 1/5, start: 150, think: 2, timeout: 1200 }
heal: 6000
converge: 900
expect: { register: linearizable, acknowledged-writes: holds, convergence: holds }
