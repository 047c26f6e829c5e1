title: Copies under leases stay atomic registers although nodes grant leases of different lengths, and change them at restarts
why: >-
  A grant states its length, and the holder uses the shortest. A restarted replica waits for the longest lease that its
  log shows. Clocks run at most 4 % too fast or too slow, which the margin allows for at any length
source: Gray, Cheriton, Leases, SOSP 1989
seed: 1
swarm:
  nodes: { min: 3, max: 5 }
  majority: false
  loss: 10%
  faults: [crash, pause, slow, partition, isolate, oneWay, loss, duplicate, reorder, disk, join, leave, dismiss, change]
settings:
  bootLikeServer: on
  retireIntervalTicks: 250
  maxClockSkewTicks: 500
  cacheCoherence: lease
  leaseTicks: 200
  shortestLeaseTicks: 24
  operationTimeoutTicks: 500
  suspectAfterTicks: 125
  removeAfterTicks: 375
  evictAfterTicks: 400
  joinPatienceTicks: 300
workload: { kind: zipf, level: linearizable, clients: 5, keys: 4, operations: 600, reads: 3/4, think: 8, timeout: 600, coordinator: one }
faults:
  - { at: 50, clock: { host: n2, drift: 26/25 } }
  - { at: 50, clock: { host: n3, drift: 24/25 } }
  # Both clocks are right again at the heal, which would otherwise make one jump and the other run at half speed.
  - { at: 775, clock: { host: n2, drift: 24/25 } }
  - { at: 775, clock: { host: n3, drift: 26/25 } }
heal: 1500
converge: 4500
expect: { staleness: holds, register: linearizable, acknowledged-writes: holds, convergence: holds, ring-agreement: holds }
