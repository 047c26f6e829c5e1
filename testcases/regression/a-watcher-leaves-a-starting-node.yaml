title: A watcher that reaches a node before it has started opens another watch
why: A starting node refuses a watch. If it dropped the watch instead, the watcher would wait forever
source: A run with bootLikeServer, in which the checker blamed the store for the simulator
seed: 1
cluster: { nodes: 3 }
network: { latency: 10 }
settings: { bootLikeServer: on }
workload: { kind: registers, clients: 1, keys: 1, operations: 40, reads: 0, watch: { watchers: 1 } }
faults: [{ at: 800, restart: all }]
heal: 3000
converge: 1000
expect: { watches: holds }
