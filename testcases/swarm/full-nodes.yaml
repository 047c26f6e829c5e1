title: No mix of writes and deletions takes a node past its memory, whatever the seed draws
why: A full node refuses what would grow, and a deletion takes no more room than its value did
source: Redis, maxmemory with the policy noeviction; etcd, the space quota
seed: 1
swarm: { nodes: { min: 3, max: 5 } }
settings: { suspectAfterTicks: 400, removeAfterTicks: 100000, maxMemoryBytes: 15000,
  bootLikeServer: on, retireIntervalTicks: 250, maxClockSkewTicks: 500 }
workload: { kind: put-delete, level: linearizable, clients: 3, keys: 100, operations: 900, reads: 1/8, think: 1 }
heal: 3500
converge: 1500
expect: { memory-limit: holds, register: linearizable, acknowledged-writes: holds }
