title: Compare-and-set is linearizable in every partition, whoever crashes
why: A promise and an acceptance are durable before they are told, and any two majorities share a replica
source: Rystsov, CASPaxos, Replicated State Machines without logs, 2018; Kingsbury, Jepsen, partitions
seed: 55
swarm:
  nodes: { min: 3, max: 6 }
  majority: false
  faults: [crash, pause, slow, partition, flapping, primary, isolate, oneWay, clog, loss, duplicate, reorder, clock, disk, swizzle]
settings: { suspectAfterTicks: 400, removeAfterTicks: 100000,
  bootLikeServer: on, retireIntervalTicks: 250, maxClockSkewTicks: 500 }
workload: { kind: cas, level: cas, clients: 4, keys: 3, operations: 200, reads: 1/3, think: 15 }
heal: 2500
converge: 1500
expect: { register: linearizable, acknowledged-writes: holds, convergence: holds }
