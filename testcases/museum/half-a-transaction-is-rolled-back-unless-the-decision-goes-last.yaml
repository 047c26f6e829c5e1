title: A committed transaction is applied to all its keys, whoever finishes it
why: >-
  src/store/node/transactions/settle.ts: the key that holds the decision keeps it until all other keys have their values
source: Peng, Dabek, Percolator, OSDI 2010, §2.2
seed: 1
cluster: { nodes: 3, tokens: 4 }
network: { latency: { min: 1, max: 1 } }
workload: { kind: list-append, clients: 16, keys: 24, reads: 0, think: 1, timeout: 100, operations: 170 }
faults:
  - { at: 345, crash: n1, until: 355 }
  - { at: 370, crash: n2, until: 380 }
  - { at: 470, crash: n3, until: 480 }
  - { at: 570, crash: n1, until: 580 }
  - { at: 640, crash: n2, until: 650 }
end: 1000
expect: { txn-list-append: holds }
