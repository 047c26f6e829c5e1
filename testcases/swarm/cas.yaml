title: Compare-and-set is linearizable, whatever the seed draws
why: Each key is a consensus register, and a ballot sees all that may have been chosen below it
source: Rystsov, CASPaxos, Replicated State Machines without logs, 2018
seed: 52
swarm: { nodes: { min: 3, max: 5 }, replicas: 5 }
settings: { suspectAfterTicks: 400, removeAfterTicks: 100000,
  bootLikeServer: on, retireIntervalTicks: 250, maxClockSkewTicks: 500 }
workload: { kind: cas, level: cas, clients: 4, keys: 3, operations: 200, reads: 1/3, think: 15 }
heal: 2500
converge: 1500
expect: { register: linearizable, availability: 1/2, acknowledged-writes: holds, convergence: holds }
