title: While a change is pending, each write is at quorums of both rings
why: >-
  src/store/node/ring/joint-ring.ts: the write needs two of n1, n2 and n3 too, whatever becomes of the change
source: >-
  Scylla issue 20458; Ongaro, Ousterhout, Raft, ATC 2014, §6 (joint consensus)
seed: 42
cluster: { nodes: 4, consistency: linearizable }
settings: { stabilizeDelayTicks: 1000, ringIntervalTicks: 100 }
network: { latency: { min: 1, max: 3 } }
faults:
  - { at: 400, operation: { put: kiwi, value: old, by: n1 } }
  - { at: 500, join: n4 }
  - { at: 1215, loss: 100%, from: n4, to: n2, until: 1245 }
  - { at: 1220, operation: { put: kiwi, value: new, by: n4 } }
  - { at: 1250, change: cancel }
  - { at: 1340, partition: [[n3, n4], [n1, n2]], until: 1500 }
  - { at: 1350, operation: { read: kiwi, by: n1 } }
heal: 1600
converge: 4000
expect: { register: linearizable, acknowledged-writes: holds, agreed-ring: holds }
