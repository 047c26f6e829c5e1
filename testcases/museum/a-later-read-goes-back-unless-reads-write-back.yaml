title: A later read returns no older value, where a read gives a quorum what it answers
why: >-
  src/store/node/core/coordinator/quorum-read.ts: a read is answered only when W replicas are known to hold the value; stale
  ones are written back first. n3 cannot do that in time, and shows nothing; so n5 may show the older value
source: Attiya, Bar-Noy, Dolev, Sharing memory robustly in message-passing systems, JACM 1995, §3
cluster: { nodes: 5, replicas: 3, tokens: 64 }
network: { latency: { min: 1, max: 5 } }
faults:
  - { at: 500, operation: { put: k, value: old, by: n1 } }
  - { at: 590, latency: { min: 200, max: 200 }, from: n1, to: [n2, n4], until: 605 }
  - { at: 590, latency: { min: 200, max: 200 }, from: n3, to: n2 }
  - { at: 590, latency: { min: 200, max: 200 }, from: n5, to: n1 }
  - { at: 600, operation: { put: k, value: new, by: n1 } }
  - { at: 610, operation: { read: k, by: n3 } }
  - { at: 611, latency: { min: 200, max: 200 }, from: n3, to: n4 }
  - { at: 630, operation: { read: k, by: n5 } }
end: 1000
expect: { register: linearizable, acknowledged-writes: holds }
