title: A single Redis that syncs each write keeps them all
why: The kinds set, queue and locks pass too. With appendfsync no, each of them fails.
source: The setting appendfsync in redis.conf
services:
  redis: { command: redis-server --appendonly yes --appendfsync always, port: 6379 }
workload: { adapter: redis.js, kind: registers }
swarm: { rounds: 6 }
# After a kill, Redis serves an unacknowledged write that it has not synced, and a power failure takes it back.
expect: { acknowledged-writes: holds, register: regular }
