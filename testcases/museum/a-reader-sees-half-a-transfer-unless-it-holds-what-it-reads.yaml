title: A transaction that only reads sees all accounts at one moment
why: >-
  src/store/node/transactions/read-only.ts: a transaction reads its keys twice. If one has changed, it places an intent
  on every key, and holds them all when it commits
source: Berenson et al., A critique of ANSI SQL isolation levels, SIGMOD 1995 (A5A, read skew)
seed: 1
cluster: { nodes: 3, tokens: 4 }
network: { latency: { min: 1, max: 1 } }
workload: { kind: bank, clients: 5, keys: 4, reads: 1/2, think: 5, timeout: 1000 }
end: 3000
expect: { bank: holds }
