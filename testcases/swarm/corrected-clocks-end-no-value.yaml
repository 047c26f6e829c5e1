title: System clocks that start two hours behind, and are set again and again, end no value early
why: The cluster keeps its own time. A restarted node takes it from the others, and stored offsets carry it over a full stop
source: Corbett et al., Spanner, OSDI 2012, §3
swarm:
  nodes: { min: 3, max: 5 }
  replicas: { min: 3, max: 3 }
  latency: { min: 1, max: 8 }
  faults: [crash, pause, partition, isolate, oneWay, clog, duplicate, reorder, skew]
settings:
  { runLikeServer: on, expectedOwners: 3, maxClockSkewTicks: 2000, retireIntervalTicks: 1000, evictAfterTicks: 0, ringIntervalTicks: 100,
    gossipIntervalTicks: 100, suspectAfterTicks: 500, removeAfterTicks: 1500, antiEntropyIntervalTicks: 1000 }
workload: { kind: crud, conditions: cas, ttl: 60000, clients: 3, keys: 12, operations: 150, start: 2500, think: 130 }
faults:
  - { at: 0, clock: { host: all, offset: -7200000 } }
  - { at: 4000, clock: { host: all, sound: true } }
  - { at: 4500, restart: random }
  - { at: 6000, crash: random, until: 6200 }
  - { at: 6100, clock: { host: all, step: 600000 } }
  - { at: 8500, crash: all, until: 8700 }
heal: 10000
converge: 3000
expect: { expiry: holds, acknowledged-writes: holds, ring-agreement: holds, convergence: holds }
