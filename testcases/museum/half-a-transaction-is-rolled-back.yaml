title: A committed transaction is applied to one key, and rolled back in the other
why: >-
  The first key gets its value at once, which removes the decision, and then the coordinator crashes. Whoever meets the
  intent on the second key finds no decision, and takes the transaction for aborted
source: Peng, Dabek, Percolator, OSDI 2010, §2.2
seed: 1
cluster: { nodes: 3, tokens: 4 }
settings: { finishPrimaryLast: off }
network: { latency: { min: 1, max: 1 } }
workload: { kind: list-append, clients: 16, keys: 24, reads: 0, think: 1, timeout: 100, operations: 170 }
faults:
  - { at: 345, crash: n1, until: 355 }
  - { at: 370, crash: n2, until: 380 }
  - { at: 470, crash: n3, until: 480 }
  - { at: 570, crash: n1, until: 580 }
  - { at: 640, crash: n2, until: 650 }
end: 1000
expect: { txn-list-append: broken }
