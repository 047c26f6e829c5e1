title: Redis Sentinel loses acknowledged writes in a failover
why: A primary that is cut off from its replicas goes on acknowledging writes, and drops them when it rejoins.
source: ../sentinel-loses-acknowledged-writes.yaml, without a fault written by hand
seed: 2
services:
  redis:
    hosts: 3
    port: 6379
    command: sh -c 'redis-server sentinel.conf --sentinel & exec redis-server redis.conf'
    prepare: sh -c '[ ${index} = 1 ] || echo replicaof ${address.redis1} 6379 >>redis.conf'
    files:
      redis.conf: |
        protected-mode no
        appendonly yes
        appendfsync always
        repl-diskless-sync no
      sentinel.conf: |
        sentinel monitor main ${address.redis1} 6379 2
        sentinel down-after-milliseconds main 1000
        sentinel failover-timeout main 2000
    ready: { output: '+slave slave' }
network: { addresses: real }
workload: { adapter: redis.js, env: { SENTINEL: '1' } }
swarm: { rounds: 6 }
expect: { acknowledged-writes: broken }
