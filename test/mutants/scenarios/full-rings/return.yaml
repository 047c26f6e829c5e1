title: A removal that runs out of memory ends when its node returns
why: Two nodes cannot hold the keys of three
seed: 1
cluster: { nodes: 3, replicas: 2 }
settings: { maxMemoryBytes: 20000, offersAtOnce: 4, evictAfterTicks: 0 }
workload: { kind: sequential, level: quorum, clients: 1, keys: 118, operations: 118, reads: 0, think: 0 }
network: { latency: 1 }
faults:
  - { at: 1500, crash: n3, until: 3000 }
  - { at: 1600, dismiss: n3 }
  - { at: 4400, operation: { put: later, value: x, by: n1, answer: ok } }
end: 4500
expect: { expected-answers: holds, agreed-ring: holds, acknowledged-writes: holds, memory-limit: holds }
