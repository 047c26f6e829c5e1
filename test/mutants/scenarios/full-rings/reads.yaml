title: A value that only its coordinator had room for is readable there
why: The read must store it on a second replica, although all are full
seed: 1
cluster: { nodes: 3 }
settings: { maxMemoryBytes: 500 }
network: { latency: 20 }
faults:
  - { at: 500, operation: { put: a, value: &long yyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyy, level: quorum, by: n1 } }
  - { at: 500, operation: { put: b, value: *long, level: quorum, by: n2 } }
  - { at: 500, operation: { put: c, value: *long, level: quorum, by: n3 } }
  - { at: 1000, operation: { read: a, level: quorum, by: n1, answer: ok } }
  - { at: 1000, operation: { read: b, level: linearizable, by: n2, answer: ok } }
  - { at: 1000, operation: { read: c, level: cas, by: n3, answer: ok } }
end: 1500
expect: { expected-answers: holds }
