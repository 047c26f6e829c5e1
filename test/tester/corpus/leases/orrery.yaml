title: Caches with leases are linearizable through rounds of faults
services:
  db: { hosts: 3, port: 8000, file: store.mjs, env: { BUG: no-bug, OWNER: '${address.db1}', SELF: '${address}' } }
workload: { kind: registers }
# No cache takes over. The stated time gives the outages their usual length.
swarm: { rounds: 6, failover: 1000 }
expect: { register: linearizable }
