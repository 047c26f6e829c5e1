title: An order is charged twice where its worker is cut off from the queue
why: The queue hears no more of the worker, and gives its job to another one; a key tells the bank that it is the same (a-job-with-a-key-charges-once)
source: BullMQ documentation, Stalled Jobs
seed: 2
services:
  redis: { use: redis }
  bank: { file: bank.js, port: 8080 }
clients:
  cashier: { file: cashier.js, hosts: 2, env: { KEY: "no" } }
  buyers: { file: buyers.js, after: redis }
network: { latency: { min: 1, max: 9 } }
faults:
  - { at: 300, partition: [[cashier1, bank1], [redis1, cashier2, buyers1]], until: 3500 }
end: 10000
expect: { always: broken }
