title: With two replicas, a refused compare-and-set does not block the removal of a lost node
why: Its promise keeps the record out of the new replica, and no ballot can end that without the lost one
source: Lamport, Paxos Made Simple, 2001
seed: 1
cluster: { nodes: 3, replicas: 2 }
settings: { evictAfterTicks: 500, bootLikeServer: on, retireIntervalTicks: 250 }
network: { latency: 1 }
end: 3300
expect: { agreed-ring: holds, expected-answers: holds, register: linearizable }
faults:
  - { at: 1100, crash: n3 }
  - { at: 500, operation: { put: k1, value: a, level: linearizable, by: n1 } }
  - { at: 500, operation: { put: k2, value: a, level: linearizable, by: n1 } }
  - { at: 500, operation: { put: k3, value: a, level: linearizable, by: n1 } }
  - { at: 500, operation: { put: k4, value: a, level: linearizable, by: n1 } }
  - { at: 500, operation: { put: k5, value: a, level: linearizable, by: n1 } }
  - { at: 500, operation: { put: k6, value: a, level: linearizable, by: n1 } }
  - { at: 1000, operation: { cas: k1, from: b, value: c, level: cas, by: n2 } }
  - { at: 1000, operation: { cas: k2, from: b, value: c, level: cas, by: n2 } }
  - { at: 1000, operation: { cas: k3, from: b, value: c, level: cas, by: n2 } }
  - { at: 1000, operation: { cas: k4, from: b, value: c, level: cas, by: n2 } }
  - { at: 1000, operation: { cas: k5, from: b, value: c, level: cas, by: n2 } }
  - { at: 1000, operation: { cas: k6, from: b, value: c, level: cas, by: n2 } }
  - { at: 3000, operation: { cas: k1, from: a, value: d, level: cas, by: n1, answer: ok } }
  - { at: 3000, operation: { cas: k2, from: a, value: d, level: cas, by: n1, answer: ok } }
  - { at: 3000, operation: { cas: k3, from: a, value: d, level: cas, by: n1, answer: ok } }
  - { at: 3000, operation: { cas: k4, from: a, value: d, level: cas, by: n1, answer: ok } }
  - { at: 3000, operation: { cas: k5, from: a, value: d, level: cas, by: n1, answer: ok } }
  - { at: 3000, operation: { cas: k6, from: a, value: d, level: cas, by: n1, answer: ok } }
