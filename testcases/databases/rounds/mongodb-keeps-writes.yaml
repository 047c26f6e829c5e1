title: MongoDB with majorities keeps acknowledged writes through rounds of faults
why: A write is acknowledged once a majority has synced it.
source: ../mongodb-with-w-1-rolls-back-writes.yaml, without a fault written by hand
services:
  db: { use: mongodb, args: [--replSet, main], hosts: 3 }
clients:
  initiate: { file: ../replica-set.js, setup: true }
workload:
  adapter: ../mongodb.js
  env: { URL: 'mongodb://db1,db2,db3/?replicaSet=main&retryWrites=false&heartbeatFrequencyMS=500&connectTimeoutMS=500&socketTimeoutMS=1000&readConcernLevel=majority&w=majority' }
swarm: { rounds: 6 }
# A deposed primary may still answer a read at the level majority with an old value.
expect: { acknowledged-writes: holds, register: convergent }
