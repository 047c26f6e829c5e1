title: A cluster of one node applies a repeated write once, also after its key was deleted
why: A tombstone lists the latest writes of its key, and lives for hintLifeTicks
source: Lee et al., Implementing linearizability at large scale and low latency, SOSP 2015
seed: 1
cluster: { nodes: 1, replicas: 1 }
workload: { kind: churn, level: cas, clients: 2, keys: 20, operations: 200, reads: 0, repeats: 1/2, think: 30 }
end: 4000
expect: { idempotency: holds, one-outcome: holds, unique-versions: holds, acknowledged-writes: holds }
