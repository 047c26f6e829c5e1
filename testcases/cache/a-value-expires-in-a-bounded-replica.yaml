title: Watchers learn that a value has expired in replicas with a capacity
why: Such replicas run no anti-entropy, and expiry has a timer of its own
source: docs/store/settings.md, on --capacity
seed: 1
cluster: { nodes: 3 }
settings: { capacityEntries: 100 }
network: { latency: { min: 1, max: 5 } }
workload:
  { kind: registers, clients: 2, keys: 30, operations: 40, reads: 0, ttl: 600, watch: { watchers: 3 } }
end: 3000
expect: { expiry: holds, watches: holds }
