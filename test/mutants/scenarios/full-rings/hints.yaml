title: Hints for an owner that stays absent stop no write
why: Anti-entropy can do without them
seed: 1
cluster: { nodes: 4 }
settings: { maxMemoryBytes: 20000, offersAtOnce: 4, evictAfterTicks: 0 }
workload: { kind: sequential, level: quorum, clients: 1, keys: 94, operations: 94, reads: 0, think: 0, start: 1000 }
network: { latency: 1 }
faults:
  - { at: 400, crash: n4 }
  - { at: 2400, operation: { put: later, value: x, by: n1, answer: ok } }
end: 2500
expect: { expected-answers: holds, availability: 99/100 }
