title: NATS JetStream loses acknowledged writes when all hosts lose power
why: It acknowledges a write that a majority has written, but syncs its files only from time to time.
source: The section on syncing data to disk in the JetStream documentation
services:
  nats:
    hosts: 3
    port: 4222
    command: >-
      nats-server --name ${host} --jetstream --store_dir data
      --cluster_name main --cluster nats://0.0.0.0:6222 --routes ${others:nats://{host}:6222}
clients:
  create: { file: nats-stream.js, setup: true }
network: { addresses: real }
workload: { adapter: nats.js }
swarm: { rounds: 2 }
expect: { acknowledged-writes: broken, recovery: broken }
