title: Clients read and write over a network with uneven delays
source: docs/guide/experiments.md
why: A write reaches some replicas much later than others, so a small quorum is fast, and its reads can be stale.
profile: classic
cluster: { nodes: 5 }
network: { latency: { min: 1, max: 10 } }
settings: { readWriteBack: off, suspectAfterTicks: 30, removeAfterTicks: 60 }
workload: { kind: registers, clients: 20, keys: 20, operations: 600, start: 60, think: 1 }
end: 700
expect: { all-answered: holds }
