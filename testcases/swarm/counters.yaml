title: No increment is lost and none counts twice, whatever the seed draws
why: A record remembers the requests that led to it, so a proposal that was lost and found is not made again
source: Rystsov, CASPaxos, Replicated State Machines without logs, 2018, §2.2
seed: 53
swarm: { nodes: { min: 3, max: 5 }, replicas: 5 }
settings: { suspectAfterTicks: 400, removeAfterTicks: 100000,
  bootLikeServer: on, retireIntervalTicks: 250, maxClockSkewTicks: 500 }
workload: { kind: counters, level: cas, clients: 4, keys: 2, operations: 240, think: 5 }
heal: 2500
converge: 1500
expect: { counters: holds, register: linearizable, availability: 1/2, convergence: holds }
