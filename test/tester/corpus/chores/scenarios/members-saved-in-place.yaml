title: A store serves again if it is killed while it saves its members
services:
  db: { port: 8000, file: store.mjs, env: { BUG: no-bug } }
timeFrom: ready
workload: { kind: registers, every: 100, operations: 30 }
faults:
  - { at: 1500, kill: all, point: [truncate members after write log, create members.new after write log] }
  - { at: 62000, heal: true }
recovery: 3000
