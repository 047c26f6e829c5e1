title: A replica with a capacity learns of a delete that it missed
why: >-
  A capacity turns anti-entropy off, and three nodes have no fourth to keep a hint. If tombstones are offered only when
  they are about to be purged, n2 keeps the deleted value for hours
source: Own; shrunk from swarm/bounded-replicas, seed 131
seed: 131
settings: { capacityEntries: 4 }
cluster: { nodes: 3 }
network: { latency: 1 }
faults:
  - { at: 132, operation: { create: k5, value: red, by: n3 } }
  - { at: 515, crash: n2, until: 522 }
  - { at: 521, operation: { delete: k5, by: n3 } }
heal: 523
converge: 500
expect: { no-resurrection: holds }
