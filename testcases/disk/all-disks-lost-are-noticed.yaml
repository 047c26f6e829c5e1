title: When every disk is lost, acknowledged writes are, and the checker says so
why: No protocol can keep what no disk holds; a checker that let this pass would be worth nothing
source: Michael et al., Recovering shared objects without stable storage, DISC 2017
seed: 27
cluster: { nodes: 3 }
network: { latency: { min: 1, max: 5 } }
faults:
  - { at: 400, operation: { create: apple, value: red } }
  - { at: 420, operation: { create: pear, value: green } }
  - { at: 700, crash: all, until: 750, disk: lost }
  - { at: 1800, operation: { read: apple, expect: red } }
  - { at: 1800, operation: { read: pear, expect: green } }
heal: 1000
converge: 1500
expect: { acknowledged-writes: broken, expected-reads: broken }
