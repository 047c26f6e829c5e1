title: Redis with appendfsync always keeps acknowledged writes in a power failure
why: It syncs its log before it acknowledges a write.
source: 'Redis documentation, Redis persistence, How durable is the append only file?: https://redis.io/docs/latest/operate/oss_and_stack/management/persistence/'
services:
  redis: { command: redis-server --appendonly yes --appendfsync always, port: 6379 }
timeFrom: ready
workload: { adapter: redis.js, clients: 2, keys: 8, once: 1/3, operations: 160 }
faults:
  - { at: 400, crash: redis1, until: 500 }
expect: { register: linearizable }
