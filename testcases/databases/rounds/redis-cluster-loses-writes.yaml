title: Redis Cluster loses acknowledged writes in a failover
why: A primary that is cut off acknowledges writes until its node timeout is over, and its replica takes over without them.
source: The section on write safety in the Redis Cluster specification
services:
  redis:
    hosts: 6
    port: 6379
    command: >-
      redis-server --protected-mode no --appendonly yes --appendfsync always --repl-diskless-sync no
      --cluster-enabled yes --cluster-node-timeout 5000
clients:
  create:
    setup: true
    command: sh -c 'redis-cli --cluster create $(echo ${peers.redis:{address}:6379} | tr , " ") --cluster-replicas 1 --cluster-yes'
network: { addresses: real }
workload: { adapter: redis.js }
swarm: { rounds: 2, faults: [partition] }
expect: { acknowledged-writes: broken }
