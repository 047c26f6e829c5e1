title: The news of a join reaches every node
why: One node starts in each tick, up to 160 of them. The fact joinTicks says how long the last one takes to become known.
profile: classic
cluster: { nodes: 10, starts: { together: 1, every: 1 } }
end: 200
expect: { ring-agreement: holds }
