title: A committed transaction is applied to all its keys, whoever finishes it
why: >-
  src/store/node/transactions/settle.ts: the key that holds the decision keeps it until all other keys have their values
source: Peng, Dabek, Percolator, OSDI 2010, §2.2
seed: 1
cluster: { nodes: 3, tokens: 4 }
settings: { operationTimeoutTicks: 50 }
network: { latency: { min: 1, max: 1 } }
workload: { kind: list-append, clients: 14, keys: 28, reads: 0, think: 1, timeout: 60, operations: 260 }
faults:
  - { at: 340, crash: [n1, n2, n3], until: 345 }
  - { at: 450, crash: [n1, n2, n3], until: 455 }
  - { at: 560, crash: [n1, n2, n3], until: 565 }
  - { at: 670, crash: [n1, n2, n3], until: 675 }
  - { at: 780, crash: [n1, n2, n3], until: 785 }
  - { at: 890, crash: [n1, n2, n3], until: 895 }
end: 1200
expect: { txn-list-append: holds }
