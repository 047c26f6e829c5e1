title: Three members of etcd are linearizable through rounds of faults
why: A write is acknowledged once a majority has synced it, and a read asks a majority who leads.
source: The KV API guarantees of etcd, as its robustness tests state them
services:
  etcd:
    command: >-
      etcd --name ${host} --data-dir data --initial-cluster ${peers:{host}=http://{host}:2380}
      --listen-client-urls http://0.0.0.0:2379 --advertise-client-urls http://${host}:2379
      --listen-peer-urls http://0.0.0.0:2380 --initial-advertise-peer-urls http://${host}:2380
    hosts: 3
    port: 2379
    ready: { path: /health }
workload: { adapter: etcd.js }
swarm: { rounds: 6 }
expect: { register: linearizable }
