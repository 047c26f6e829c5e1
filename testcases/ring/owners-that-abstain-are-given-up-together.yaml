title: Two of three owners abstain after simultaneous disk damage; once both are given up, the ring changes again
why: >-
  An owner that may have lost its vote abstains from the next two votes. While a majority abstains, no vote ends, not even one that would
  replace a single such owner. After an operator has declared all of them lost, the remaining owner decides alone, and their hosts join again
  with empty disks
source: Lamport, Paxos made simple, 2001; etcd, disaster recovery
cluster: { nodes: 3 }
network: { latency: { min: 1, max: 8 } }
workload: { kind: registers, level: linearizable, clients: 3, keys: 8, operations: 100, reads: 1/2, think: 5 }
faults:
  - { at: 1900, disk: { host: n2, rot: 1/2 } }
  - { at: 1910, crash: n2, until: 1920 }
  - { at: 1900, disk: { host: n3, rot: 1/2 } }
  - { at: 1910, crash: n3, until: 1920 }
  - { at: 3000, crash: [n2, n3] }
  - { at: 3500, dismiss: [n2, n3], lost: true }
  - { at: 4400, operation: { put: k0, value: after, level: linearizable, by: n1 } }
  - { at: 4500, operation: { read: k0, level: linearizable, by: n1 } }
  - { at: 4700, restart: [n2, n3], disk: lost }
heal: 4800
converge: 2500
expect:
  register: linearizable
  acknowledged-writes: holds
  convergence: holds
  ring-agreement: holds
  agreed-ring: holds
