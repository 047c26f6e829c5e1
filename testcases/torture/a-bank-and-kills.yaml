title: A bank on real processes keeps its total in every read and backup while nodes are killed, paused and cut off
why: A transfer commits whole or not at all, and a backup holds commits back while it reads
source: Kingsbury, Jepsen
seed: 1
profile: lan
cluster: { nodes: 3 }
settings: { operationTimeoutTicks: 1000 }
network: { latency: { min: 1, max: 3 } }
workload: { kind: bank, clients: 6, keys: 8, reads: 1/4, ttl: 500, operations: 150, start: 100, think: 20, timeout: 4000, retries: 2 }
faults:
  - { at: 1500, crash: n1, until: 3000 }
  - { at: 6000, pause: n2, until: 8500 }
  - { at: 10000, partition: [[n3], [n1, n2]], until: 11500 }
heal: 12000
converge: 6000
expect: { bank: holds }
