title: Backups catch up with their primary after rounds of faults
services:
  db: { hosts: 3, port: 8000, command: '/usr/bin/python3 -S store.py no-bug ${address} ${peers:{address}}' }
workload:
  tcp: { put: 'SET {key} {value}', read: 'GET {key}' }
# No backup takes over. The stated time gives the outages their usual length.
swarm: { rounds: 6, failover: 1000 }
# A backup serves its own copy, which may be behind.
expect: { register: convergent }
