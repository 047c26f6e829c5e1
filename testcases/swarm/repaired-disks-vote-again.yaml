title: Two of three owners recover from damaged disks, one after the other, and a fourth node can still join
why: >-
  An owner that may have lost its votes abstains from two epochs. The other owners decide those epochs at once. If they waited for the next
  change of the ring, the second damage would leave no majority of voters
source: Lamport, Paxos made simple, 2001
cluster: { nodes: 4 }
swarm: { faults: [duplicate, reorder, pause], most: 2, loss: 3%, latency: { min: 1, max: 8 } }
settings: { evictAfterTicks: 0, bootLikeServer: on, retireIntervalTicks: 250, maxClockSkewTicks: 500 }
workload: { kind: registers, level: linearizable, clients: 2, keys: 8, operations: 150, think: 40 }
faults:
  - { at: 500, disk: { host: n2, rot: 1/2 } }
  - { at: 510, restart: n2 }
  - { at: 3500, disk: { host: n1, rot: 1/2 } }
  - { at: 3510, restart: n1 }
  - { at: 4200, join: n4 }
heal: 4300
converge: 3000
expect: { ring-agreement: holds, agreed-ring: holds, acknowledged-writes: holds, register: linearizable }
