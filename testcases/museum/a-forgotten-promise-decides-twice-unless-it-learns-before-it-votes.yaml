title: An acceptor that lost its promises decides nothing before it has learnt again
why: >-
  src/store/node/durability/relearning.ts: who lost durable entries neither promises nor accepts before enough owners have
  told it what they hold; src/store/node/replication/acceptor.ts: what is below that is refused
source: Chandra, Griesemer, Redstone, Paxos made live, PODC 2007, §5.1, Handling disk corruption
seed: 1
cluster: { nodes: 3, consistency: cas }
settings: { ballotPatienceTicks: 1000, operationTimeoutTicks: 2000 }
network: { latency: { min: 1, max: 3 } }
faults:
  - { at: 500, operation: { cas: k, from: null, value: mine, by: n1 } }
  - { at: 501, latency: { min: 100, max: 100 }, from: n1, to: [n2, n3], until: 555 }
  - { at: 520, operation: { cas: k, from: null, value: yours, by: n3 } }
  - { at: 560, disk: { host: n2, rot: 1 } }
  - { at: 561, crash: n2, until: 565 }
  - { at: 700, operation: { read: k, by: n3 } }
heal: 1000
converge: 700
expect: { register: linearizable, convergence: holds }
