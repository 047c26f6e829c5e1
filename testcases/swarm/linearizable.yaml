title: Keys that are read and written stay atomic registers, whatever the seed draws
why: Two majorities of a fixed group meet, and a reader makes sure of what it answers
source: Lynch, Shvartsman, Robust emulation of shared memory using dynamic quorum-acknowledged broadcasts, FTCS 1997
seed: 51
swarm: { nodes: { min: 3, max: 5 }, replicas: 5 }
settings: { suspectAfterTicks: 400, removeAfterTicks: 100000,
  bootLikeServer: on, retireIntervalTicks: 250, maxClockSkewTicks: 500 }
workload: { kind: registers, level: linearizable, clients: 4, keys: 3, operations: 240, think: 15 }
heal: 2500
converge: 1500
expect: { register: linearizable, availability: 1/2, acknowledged-writes: holds, convergence: holds }
