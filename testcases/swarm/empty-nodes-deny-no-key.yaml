title: After a full stop, two nodes with empty disks deny no key, and the third disk restores the service
why: >-
  The empty nodes found a cluster that never has its expected nodes, and give it up when the disk returns. The restarted survivor accepts
  the forced removal of the lost owners. Values are written at the start only, so that the survivor has them all
source: etcd, disaster recovery
# Under this seed, a node restarts after it has given up its cluster, and must remember the claim that it has made since.
seed: 1525
cluster: { nodes: 3, tokens: 16 }
swarm: { faults: [duplicate, reorder, latency], majority: false, loss: 0%, latency: { min: 1, max: 8 } }
settings:
  { runLikeServer: on, expectedOwners: 3, maxClockSkewTicks: 2000, retireIntervalTicks: 1000, evictAfterTicks: 0, ringIntervalTicks: 100,
    gossipIntervalTicks: 100, suspectAfterTicks: 500, removeAfterTicks: 1500, antiEntropyIntervalTicks: 1000 }
workload: { kind: registers, level: linearizable, clients: 3, keys: 2, operations: 150, reads: 100%, start: 4000, think: 150 }
faults:
  - { at: 3500, operation: { put: k0, value: paid, level: linearizable, by: n3 } }
  - { at: 3500, operation: { put: k1, value: sent, level: linearizable, by: n3 } }
  - { at: 4000, crash: [n1, n2], until: 4100, disk: lost }
  - { at: 4000, crash: n3, until: 7500 }
  - { at: 7560, restart: random }
  - { at: 8100, restart: random }
heal: 9000
converge: 5000
expect: { register: linearizable, acknowledged-writes: holds, ring-agreement: holds, convergence: holds }
