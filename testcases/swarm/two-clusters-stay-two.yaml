title: Two clusters with one name stay apart, although their nodes meet and one has the later epoch
why: Each founder draws a random ID, and nodes compare it in every handshake. The names below only say which hosts are each other's seeds
source: etcd, cluster ID mismatch
cluster: { nodes: 6, tokens: 16, names: [ours, theirs] }
swarm: { faults: [crash, pause, partition, duplicate, reorder, skew], majority: false, latency: { min: 1, max: 8 } }
settings:
  { runLikeServer: on, expectedOwners: 3, maxClockSkewTicks: 2000, retireIntervalTicks: 1000, evictAfterTicks: 0, ringIntervalTicks: 100,
    gossipIntervalTicks: 100, suspectAfterTicks: 500, removeAfterTicks: 1500, antiEntropyIntervalTicks: 1000 }
workload: { kind: registers, clients: 2, operations: 20, start: 3000, think: 100 }
faults:
  # Once all their first owners are replaced, their ring could stem from ours, and only the ID tells the two apart.
  - { at: 3400, restart: n4, disk: lost }
  - { at: 3900, restart: n6, disk: lost }
  # The last disk must outlast the recovery from the first two losses.
  - { at: 7900, restart: n2, disk: lost }
heal: 8000
converge: 4000
# The first two losses are so close that they may take both copies of a write.
expect: { ring-agreement: holds, acknowledged-writes: unchecked }
