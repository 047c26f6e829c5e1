title: A lost offer does not stall a hand-over with a small window
why: >-
  Retries wait eight times as long while a replica is busy. If a single offer in a window of two counts as busy, each
  offer that is not confirmed at once stops the hand-over, and the ring is still changing long after the last fault
source: Own; after swarm/more-keys-than-a-window, seed 50146
seed: 1
settings: { offersAtOnce: 2, offerRetryTicks: 20 }
cluster: { nodes: 4 }
network: { latency: 2 }
workload: { kind: registers, clients: 4, keys: 60, operations: 150, reads: 0, think: 1 }
faults:
  - { at: 500, leave: n4 }
  - { at: 500, loss: 0.2, until: 2500 }
heal: 2500
converge: 100
expect: { convergence: holds, exact-replicas: holds }
