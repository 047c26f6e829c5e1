title: Servers of Orrery's own store are linearizable while an operator adds, removes, empties and restarts them
why: A node with an empty disk replaces the owner at its address, and is ready once it has copied its keys. This needs curl.
source: The procedures of docs/store/operations.md
services:
  node:
    hosts: 4
    standby: 1
    port: 5001
    command: >-
      node ../../../dist/application.cjs serve --data data --storage log --insecure
      --listen 0.0.0.0:5001 --advertise ${host}:5001 --join ${peers:{host}:5001} --expect-nodes 3
    ready: { path: /ready }
    files:
      has-left.sh: |
        for other in ${others:{host} }; do ring=$(curl -fsm 1 $other:5001/ring) && break; done
        # A node that has just started may know no ring, or not all addresses.
        case $ring in *${host}:5001* | *'"address":null'*) exit 1 ;; *'"owner"'*) ;; *) exit 1 ;; esac
    actions:
      join: { ready: curl -fsS localhost:5001/ready }
      replace: { stopped: rm -rf data, ready: curl -fsS localhost:5001/ready }
      restart: { stopped: true }
      leave: { run: curl -fsS -X POST localhost:5001/cluster/leave, ready: sh has-left.sh }
workload:
  http:
    read: { path: '/kv/{key}?level=linearizable', value: value }
    put: { path: '/kv/{key}?level=linearizable', body: { value: '{value}' } }
    delete: { path: '/kv/{key}?level=linearizable' }
swarm: { rounds: 5 }
expect: { register: linearizable }
