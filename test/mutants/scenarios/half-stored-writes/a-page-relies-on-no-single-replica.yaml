title: A page relies on no value or deletion that only one replica has
why: Half of the messages are slow, so a write stays at one replica while other clients list and read its key
settings: { suspectAfterTicks: 50000, removeAfterTicks: 90000, operationTimeoutTicks: 1000 }
cluster: { nodes: 3, starts: 0 }
network:
  latency: { fast: { min: 1, max: 3 }, slow: { min: 60, max: 150 }, tail: 1/2 }
workload: { kind: put-delete, level: linearizable, clients: 10, keys: 1, operations: 500, reads: 4/5, lists: 1/2, start: 400, think: 2, timeout: 1200 }
heal: 9000
converge: 900
expect: { register: linearizable }
