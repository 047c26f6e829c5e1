title: "MongoDB with w: 1 loses acknowledged writes in rounds of faults"
why: The primary acknowledges a write before it has synced or replicated it.
source: ../mongodb-with-w-1-rolls-back-writes.yaml, without a fault written by hand
services:
  db: { use: mongodb, args: [--replSet, main], hosts: 3 }
clients:
  initiate: { file: ../replica-set.js, setup: true }
workload:
  adapter: ../mongodb.js
  env: { URL: 'mongodb://db1,db2,db3/?replicaSet=main&retryWrites=false&heartbeatFrequencyMS=500&connectTimeoutMS=500&socketTimeoutMS=1000&w=1' }
swarm: { rounds: 2 }
expect: { acknowledged-writes: broken }
