title: A node whose clock leaps far ahead ends no value early, whatever else happens to it
why: A node expires values only by a date that a majority has confirmed, also after a restart and while it is cut off
source: Corbett et al., Spanner, OSDI 2012, §3
seed: 1
swarm:
  nodes: { min: 3, max: 5 }
  latency: { min: 1, max: 5 }
  loss: 0%
  majority: false
  faults: [crash, pause, partition, isolate, oneWay, clog, duplicate, reorder]
settings: { suspectAfterTicks: 400, removeAfterTicks: 100000, evictAfterTicks: 0, maxClockSkewTicks: 500 }
faults:
  - { at: 1200, clock: { host: random, step: 50000 } }
workload: { kind: crud, conditions: cas, ttl: 20000, clients: 4, keys: 12, operations: 200, think: 30 }
heal: 2500
converge: 1500
expect: { expiry: holds, acknowledged-writes: holds, convergence: holds }
