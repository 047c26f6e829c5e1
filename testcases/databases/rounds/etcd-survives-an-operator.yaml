title: etcd keeps its writes and its watches while an operator replaces, compacts and defragments its members
why: A member without data joins under a new ID, and gets the log or a snapshot from the leader. This needs etcdctl.
source: The pages on runtime reconfiguration and maintenance in the operations guide of etcd
services:
  etcd:
    command: sh start.sh
    hosts: 3
    port: 2379
    ready: { path: /health }
    files:
      state: new
      start.sh: >-
        exec etcd --name ${host} --data-dir data --snapshot-count 20
        --initial-cluster ${peers:{host}=http://{host}:2380} --initial-cluster-state $(cat state)
        --listen-client-urls http://0.0.0.0:2379 --advertise-client-urls http://${host}:2379
        --listen-peer-urls http://0.0.0.0:2380 --initial-advertise-peer-urls http://${host}:2380
      replace.sh: |
        export ETCDCTL_ENDPOINTS=${others:{host}:2379}
        members=$(etcdctl member list)
        for id in $(echo "$members" | grep //${host}:2380 | cut -d, -f1); do etcdctl member remove $id; done
        rm -rf data
        echo existing >state
        etcdctl member add ${host} --peer-urls http://${host}:2380
    state: etcdctl get --prefix k --consistency s
    actions:
      compact: { call: compact }
      defragment: etcdctl defrag
      replace: { stopped: sh -e replace.sh, ready: etcdctl get k0 }
workload: { adapter: etcd.js, watch: { watchers: 2, reconnect: 2500 } }
swarm: { rounds: 2 }
expect: { register: linearizable }
