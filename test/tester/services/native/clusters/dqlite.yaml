title: dqlite survives the loss of its leader, and then of all power
services:
  db: { command: 'sh dqlite.sh ${address} ${address.db1}', hosts: 3, port: 8000 }
clients:
  client: { file: dqlite.mjs, after: db }
# The second member becomes a voter at the first adjustment of roles, after 30 s.
faults:
  - { at: 35000, until: 65000, crash: db1 }
  - { at: 70000, until: 71000, crash: db1 }
  - { at: 70000, until: 71000, crash: db2 }
  - { at: 70000, until: 71000, crash: db3 }
