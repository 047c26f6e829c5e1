title: A committed transfer is applied to both accounts, whoever finishes it
why: >-
  src/store/node/transactions/settle.ts: the key that holds the decision keeps it until all other keys have their values
source: Peng, Dabek, Percolator, OSDI 2010, §2.2
seed: 1
cluster: { nodes: 3 }
network: { latency: { min: 1, max: 2 } }
workload: { kind: bank, clients: 5, keys: 4, reads: 1/4, think: 5, timeout: 1000 }
end: 1800
expect: { bank: holds }
