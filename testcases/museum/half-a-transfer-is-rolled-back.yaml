title: A committed transfer is applied to one account, and rolled back in the other
why: >-
  The first key gets its value at once, which removes the decision. Whoever meets the intent on the second key finds no
  decision, and takes the transfer for aborted
source: Peng, Dabek, Percolator, OSDI 2010, §2.2
seed: 1
cluster: { nodes: 3 }
settings: { finishPrimaryLast: off }
network: { latency: { min: 1, max: 2 } }
workload: { kind: bank, clients: 5, keys: 4, reads: 1/4, think: 5, timeout: 1000 }
end: 1800
expect: { bank: broken }
