title: A removal that runs out of memory takes in the nodes that join
why: Two nodes cannot hold the keys of three, and must first drop what they have taken in vain
seed: 1
cluster: { nodes: 5, replicas: 2 }
settings: { maxMemoryBytes: 20000, offersAtOnce: 4, evictAfterTicks: 0 }
workload: { kind: sequential, level: quorum, clients: 1, keys: 118, operations: 118, reads: 0, think: 0 }
network: { latency: 1 }
faults:
  - { at: 1500, crash: n3 }
  - { at: 1600, dismiss: n3 }
  - { at: 3000, join: n4 }
  - { at: 3000, join: n5 }
  - { at: 5900, operation: { put: later, value: x, by: n1, answer: ok } }
end: 6000
expect: { expected-answers: holds, exact-replicas: holds, agreed-ring: holds, acknowledged-writes: holds }
