title: A replica that replies to a request and to its repeat counts once
why: The network duplicates nothing, but a round trip may take longer than the coordinator waits before it sends again
seed: 1
cluster: { nodes: 6 }
settings: { resendIntervalTicks: 8 }
network: { latency: { min: 1, max: 8 } }
workload: { kind: registers, clients: 4, keys: 20, operations: 300, reads: 0, think: 1 }
faults:
  - { at: 0, loss: 0.4, until: 1500 }
heal: 1500
converge: 500
expect: { quorum-arithmetic: holds }
