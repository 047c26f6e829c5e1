title: Whoever is lost, the others go on answering, and no other node is taken for dead, while nodes join and leave
why: >-
  A node that fails leaves a quorum of every key in both rings of a change, so no answer waits for it. Nothing else is hurt and
  no packet is lost, so nobody has a reason to remove anybody else, and each must remove the lost one in time
source: DeCandia et al., Dynamo, SOSP 2007, §4.5; van Renesse et al., A gossip-style failure detection service, Middleware 1998
seed: 95
swarm:
  nodes: { min: 5, max: 7 }
  gossip: { min: 10, max: 40 }
  latency: { min: 1, max: 9 }
  loss: 0%
  faults: [join, duplicate]
  most: 2
# A restarted node refuses requests while it claims its ID and compares clocks, which bounded-stall would count as a stall.
settings: { retireIntervalTicks: 250 }
workload: { kind: crud, clients: 4, keys: 12, operations: 300, think: 15 }
faults:
  - { at: 700, crash: random, until: 1700 }
  - { at: 1900, leave: n3 }
heal: 2400
converge: 1400
expect: { bounded-stall: holds, detector-accuracy: holds, detector-completeness: holds, acknowledged-writes: holds, convergence: holds }
