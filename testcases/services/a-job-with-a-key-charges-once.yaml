title: An order is charged once though its worker is cut off from the queue
why: Another worker repeats the job with the same key, by which the bank knows it; without one it charges again (a-job-of-a-cut-off-worker-charges-twice)
source: BullMQ documentation, Stalled Jobs
seed: 2
services:
  redis: { use: redis }
  bank: { file: bank.js, port: 8080 }
clients:
  cashier: { file: cashier.js, hosts: 2, env: { KEY: "yes" } }
  buyers: { file: buyers.js, after: redis }
network: { latency: { min: 1, max: 9 } }
faults:
  - { at: 300, partition: [[cashier1, bank1], [redis1, cashier2, buyers1]], until: 3500 }
end: 10000
expect: { always: holds }
