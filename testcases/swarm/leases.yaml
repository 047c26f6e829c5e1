title: Copies under leases stay atomic registers, whoever is lost, asleep or cut off while the ring changes
why: >-
  A lease rests on a majority of replicas, each of which is silent about the key from the moment it takes something newer
  until the lease is back or over; a replica that starts again is silent until its leases are over, and none hands over
  before. Clocks run at most 4 % too fast or too slow, which the margin of a lease allows for
source: Gray, Cheriton, Leases, SOSP 1989; Moraru, Andersen, Kaminsky, Paxos quorum leases, SoCC 2014
seed: 93
swarm:
  nodes: { min: 4, max: 7 }
  majority: false
  loss: 10%
  faults: [crash, pause, slow, partition, isolate, oneWay, loss, duplicate, reorder, disk, join, leave, dismiss, change]
settings:
  bootLikeServer: on
  retireIntervalTicks: 250
  maxClockSkewTicks: 500
  confirmIntervalTicks: 5
  cacheCoherence: lease
  suspectAfterTicks: 125
  removeAfterTicks: 375
  evictAfterTicks: 400
  joinPatienceTicks: 300
workload: { kind: zipf, level: linearizable, clients: 5, keys: 4, operations: 600, reads: 3/4, lists: 1/6, think: 8, coordinator: one }
faults:
  - { at: 50, clock: { host: n2, drift: 26/25 } }
  - { at: 50, clock: { host: n3, drift: 24/25 } }
  # Both clocks are right again at the heal, which would otherwise make one jump and the other run at half speed.
  - { at: 775, clock: { host: n2, drift: 24/25 } }
  - { at: 775, clock: { host: n3, drift: 26/25 } }
heal: 1500
converge: 3500
expect: { staleness: holds, register: linearizable, acknowledged-writes: holds, convergence: holds, exact-replicas: holds, ring-agreement: holds }
