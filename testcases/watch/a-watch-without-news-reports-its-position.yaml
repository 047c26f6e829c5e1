title: A watch that has nothing to report still sends a position
why: A client that loads its state from a watch must know when it is complete
source: etcd documentation, KV API guarantees, Watch APIs
seed: 1
cluster: { nodes: 3 }
network: { latency: { min: 1, max: 5 } }
workload: { kind: registers, clients: 1, keys: 2, operations: 4, reads: 0, watch: { watchers: 2, reconnect: 500 } }
heal: 1500
converge: 1000
expect: { watches: holds }
