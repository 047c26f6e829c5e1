title: A write that is acknowledged before it is durable is lost when its process is killed
why: The only replica has it in memory, for as long as its disk takes
source: Kingsbury, Jepsen, Elasticsearch 1.5.0, 2015
seed: 3
profile: lan
cluster: { nodes: 1, replicas: 1 }
settings: { acknowledgeDurable: off, operationTimeoutTicks: 5000 }
network: { latency: { min: 1, max: 1 } }
faults:
  - { at: 0, operation: { put: k, value: old, by: n1 } }
  - { at: 300, disk: { host: n1, stall: true }, until: 900 }
  - { at: 400, operation: { put: k, value: new, by: n1 } }
  - { at: 800, crash: n1, until: 850 }
  - { at: 1000, duplicate: 1/10, until: 1100 }
heal: 1200
converge: 300
expect: { acknowledged-writes: holds }
