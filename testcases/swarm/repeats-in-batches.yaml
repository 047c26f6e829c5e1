title: A repeated write is recognized although it has shared its ballot with others, whatever the seed draws
why: A record lists every write of a batch that has an idempotency key
source: Rystsov, CASPaxos, Replicated State Machines without logs, 2018
seed: 1
swarm: { nodes: { min: 3, max: 5 } }
settings: { suspectAfterTicks: 400, removeAfterTicks: 100000,
  bootLikeServer: on, retireIntervalTicks: 250, maxClockSkewTicks: 500 }
workload: { kind: put-delete, level: cas, clients: 8, keys: 1, operations: 300, reads: 1/4, think: 10, repeats: 1/5 }
heal: 2500
converge: 1500
expect: { register: linearizable, idempotency: holds, acknowledged-writes: holds, convergence: holds }
