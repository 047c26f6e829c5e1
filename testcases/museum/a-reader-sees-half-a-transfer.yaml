title: A transaction that only reads sees one account before a transfer, and the other after it
why: >-
  It places no intents on the keys that it reads, so a transfer commits between two of its reads
source: Berenson et al., A critique of ANSI SQL isolation levels, SIGMOD 1995 (A5A, read skew)
seed: 1
cluster: { nodes: 3, tokens: 4 }
settings: { intentsOnReads: off }
network: { latency: { min: 1, max: 1 } }
workload: { kind: bank, clients: 5, keys: 4, reads: 1/2, think: 5, timeout: 1000 }
end: 3000
expect: { bank: broken }
