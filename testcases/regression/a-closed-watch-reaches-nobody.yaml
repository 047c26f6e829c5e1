title: What a node sends on a closed watch reaches nobody
why: >-
  A client closes its watch while n2 is paused, and resumes at n1. When n2 wakes up, it sends an older version on the closed
  watch. The client never receives that, so the checker must not count it
source: swarm/watches-resume, seed 50392
seed: 50392
swarm:
  nodes: { min: 3, max: 5 }
  faults: [crash, pause, slow, partition, isolate, oneWay, loss, duplicate, reorder, latency, disk, join]
workload:
  {
    kind: crud, level: cas, clients: 3, keys: 16, operations: 210, reads: 1/5, repeats: 1/4, think: 20, ttl: 400,
    watch: { watchers: 2, reconnect: 400 },
  }
faults:
  - { at: 200, operation: { put: k100, value: stays } }
  - { at: 200, operation: { put: k101, value: stays } }
  - { at: 200, operation: { put: k102, value: stays } }
  - { at: 200, operation: { put: k103, value: stays } }
heal: 2500
converge: 3000
expect: { watches: holds, idempotency: holds, expiry: holds, agreed-ring: holds, acknowledged-writes: holds, convergence: holds }
