title: A voter accepts no epoch under a lower ballot than it has promised
why: >-
  Two owners that have not heard each other propose the same epoch at once: n2 removes n1, which was down, and n1 lets n3
  join
settings:
  suspectAfterTicks: 60
  evictAfterTicks: 80
  joinPatienceTicks: 150
  stabilizeDelayTicks: 60
  tokensPerNode: 8
cluster: { nodes: 3, replicas: 1 }
network: { latency: 1 }
faults:
  - { at: 100, disk: { host: n1, slow: 24 } }
  - { at: 434, crash: n1, until: 587 }
  - { at: 518, join: n3 }
  - { at: 586, loss: 100%, from: n1, to: n2, until: 613 }
heal: 661
converge: 1600
expect: { agreed-ring: holds }
