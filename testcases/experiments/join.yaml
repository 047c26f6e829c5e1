title: The news of a join reaches every node
source: docs/guide/experiments.md
why: One node starts in each tick, up to 160 of them. The fact joinTicks says how long the last one takes to become known.
profile: classic
cluster: { nodes: 10, starts: { together: 1, every: 1 } }
# A node does not gossip about a member that it suspects, so short timeouts would slow the news down.
settings: { suspectAfterTicks: 40, removeAfterTicks: 80 }
end: 200
expect: { ring-agreement: holds }
