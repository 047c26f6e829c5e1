title: A first attempt that arrives after its retry is neither applied again nor after a refusal, whatever the seed draws
why: A retry whose condition fails ends unknown, and a record keeps listing a write that a retry has applied
source: Lee et al., Implementing Linearizability at Large Scale and Low Latency, SOSP 2015
seed: 1
swarm: { nodes: { min: 3, max: 5 } }
settings: { suspectAfterTicks: 400, removeAfterTicks: 100000, lineageLength: 4,
  bootLikeServer: on, retireIntervalTicks: 250, maxClockSkewTicks: 500 }
workload: { kind: crud, level: cas, clients: 8, keys: 8, operations: 300, reads: 1/4, think: 10, timeout: 1000, overtaken: 1/3 }
heal: 2000
converge: 1500
expect: { idempotency: holds, register: linearizable, acknowledged-writes: holds, convergence: holds }
