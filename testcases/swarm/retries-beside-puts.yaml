title: A retried write happens once although a put has reached only one replica, whatever the seed draws
why: The put's record outranks the retry's and has no lineage, so the mark of the retry must pass to it
source: Lee et al., Implementing Linearizability at Large Scale and Low Latency, SOSP 2015
seed: 1
swarm: { nodes: { min: 3, max: 5 } }
settings: { suspectAfterTicks: 400, removeAfterTicks: 100000, retireIntervalTicks: 250 }
faults:
  - { at: 1, reorder: 1/3, by: 30, until: 1200 }
  - { at: 1, loss: 10%, until: 1200 }
workload: { kind: create-put, level: linearizable, clients: 40, keys: 25, operations: 600, reads: 1/8, think: 5, timeout: 1000, overtaken: 1/2 }
heal: 1200
converge: 2500
expect: { idempotency: holds, register: linearizable, one-outcome: holds, acknowledged-writes: holds, convergence: holds }
