title: Purging tombstones early brings back no value and repeats no write, whatever the seed draws
why: >-
  Nodes that are short of memory purge tombstones long before clients stop retrying. Every owner first learns of the purge,
  and a tombstone that lists a retried write stays
source: Cassandra, gc_grace_seconds; Lee et al., Implementing Linearizability at Large Scale and Low Latency, SOSP 2015
seed: 1
swarm:
  nodes: { min: 3, max: 5 }
  latency: { min: 1, max: 5 }
  most: 2
  faults: [crash, pause, partition, isolate, loss, duplicate, reorder, latency, join, leave]
settings: { suspectAfterTicks: 125, removeAfterTicks: 375, evictAfterTicks: 0, joinPatienceTicks: 300, antiEntropyIntervalTicks: 20,
  maxMemoryBytes: 20000, minTombstoneTicks: 400, bootLikeServer: on, retireIntervalTicks: 100 }
workload: { kind: churn, level: linearizable, clients: 4, keys: 40, operations: 900, reads: 1/8, think: 20, timeout: 1500, retries: 0,
  repeats: 1/4, overtaken: 1/16 }
heal: 2500
converge: 12000
expect: { idempotency: holds, register: linearizable, acknowledged-writes: holds, no-resurrection: holds, convergence: holds }
