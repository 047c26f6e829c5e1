title: Patroni promotes a replica when its primary loses power
network: { addresses: real }
services:
  etcd:
    command: etcd --data-dir data --listen-client-urls http://0.0.0.0:2379 --advertise-client-urls http://etcd1:2379
    port: 2379
    ready: { path: /health }
  db:
    command: sh patroni.sh
    hosts: 3
    port: 8008
    after: etcd
    ready: { path: /readiness }
    files:
      patroni.yml: |
        scope: test
        name: ${host}
        etcd3: { host: 'etcd1:2379' }
        restapi: { listen: '0.0.0.0:8008', connect_address: '${host}:8008' }
        bootstrap:
          # Without checksums, pg_rewind depends on settings in files that a power failure can lose.
          initdb: [data-checksums, wal-segsize: '1']
          dcs: { ttl: 20, loop_wait: 2, retry_timeout: 5, synchronous_mode: true, postgresql: { use_pg_rewind: true } }
        postgresql:
          listen: 0.0.0.0:5432
          connect_address: ${host}:5432
          data_dir: /srv/data
          authentication: { superuser: { username: postgres }, replication: { username: replicator } }
          parameters: { unix_socket_directories: /tmp, shared_buffers: 16MB }
          pg_hba: [host all all all trust, host replication all all trust]
clients:
  client: { file: patroni.mjs, after: db }
faults:
  - { at: 10000, until: 45000, crash: db1 }
