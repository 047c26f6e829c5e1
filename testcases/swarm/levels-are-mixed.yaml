title: Clients that read at one level and set conditions at another see nothing that was never there
why: >-
  That is what clients over HTTP do: whether a key is there is decided by consensus, and read from a quorum. Ballots and
  versions are one order, and a reader goes through the ballots where one is open
source: Rystsov, CASPaxos, Replicated State Machines without logs, 2018; Attiya, Bar-Noy, Dolev, JACM 1995
seed: 7
swarm: { nodes: { min: 3, max: 6 }, majority: true }
settings: { suspectAfterTicks: 400, removeAfterTicks: 100000,
  retireIntervalTicks: 50, maxClockSkewTicks: 500, bootLikeServer: on }
workload: { kind: crud, conditions: cas, clients: 5, keys: 4, operations: 300, think: 10 }
heal: 2500
converge: 1500
expect: { no-fabricated-value: holds, one-outcome: holds, acknowledged-writes: holds, no-resurrection: holds, convergence: holds }
