title: System clocks that are set again and again, suspensions and drift end no value early
why: >-
  The cluster keeps its own time. A restarted node takes it from the others, stored offsets carry it over a full stop,
  and nodes whose monotonic clocks have stood still or drifted come together again
source: Corbett et al., Spanner, OSDI 2012, §3
swarm:
  nodes: { min: 3, max: 5 }
  replicas: { min: 3, max: 3 }
  latency: { min: 1, max: 8 }
  faults: [crash, pause, partition, isolate, oneWay, clog, duplicate, reorder, skew]
settings:
  { runLikeServer: on, expectedOwners: 3, maxClockSkewTicks: 2000, retireIntervalTicks: 1000, evictAfterTicks: 0, ringIntervalTicks: 100,
    gossipIntervalTicks: 100, suspectAfterTicks: 500, removeAfterTicks: 1500, antiEntropyIntervalTicks: 1000 }
workload: { kind: crud, conditions: cas, ttl: 60000, clients: 3, keys: 12, operations: 180, start: 2500, think: 130 }
faults:
  - { at: 0, clock: { host: all, offset: -7200000 } }
  - { at: 4000, clock: { host: all, sound: true } }
  - { at: 4100, clock: { host: random, drift: 9/10 } }
  - { at: 4500, restart: random }
  - { at: 6000, crash: random, until: 6200 }
  - { at: 6100, clock: { host: all, step: 600000 } }
  - { at: 8500, crash: all, until: 8700 }
  - { at: 9000, clock: { host: n3, drift: 11/10 } }
  # A suspension stops the process and its monotonic clock. These two differ by more than the tolerated skew.
  - { at: 9500, clock: { host: n1, freeze: true }, until: 14000 }
  - { at: 9500, pause: n1, until: 14000 }
  - { at: 11700, clock: { host: n2, freeze: true }, until: 14000 }
  - { at: 11700, pause: n2, until: 14000 }
  # Each node serves again, and its values live for most of their time by the clock of the next.
  - { at: 16000, operation: { put: a, value: fresh, ttl: 800, by: n1 } }
  - { at: 16000, operation: { put: b, value: fresh, ttl: 800, by: n2 } }
  - { at: 16000, operation: { put: c, value: fresh, ttl: 800, by: n3 } }
  - { at: 16500, operation: { read: a, expect: fresh, by: n2 } }
  - { at: 16500, operation: { read: b, expect: fresh, by: n3 } }
  - { at: 16500, operation: { read: c, expect: fresh, by: n1 } }
heal: 14100
converge: 3500
expect: { expiry: holds, expected-reads: holds, acknowledged-writes: holds, ring-agreement: holds, convergence: holds }
