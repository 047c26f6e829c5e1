title: Overwriting one key by consensus does not fill a node
why: A lineage lists only the writes that somebody may still look for
seed: 1
cluster: { nodes: 3, consistency: cas }
settings: { maxMemoryBytes: 3000 }
workload: { kind: registers, clients: 1, keys: 1, operations: 60, reads: 0, think: 1 }
heal: 2500
converge: 200
expect: { availability: 99/100 }
