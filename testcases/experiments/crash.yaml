title: All nodes notice a crash
source: docs/guide/experiments.md
why: >-
  With --set detector=swim, this is plain SWIM with a fixed suspicion timeout. Unlike in a classic testcase, its rounds
  are long enough for the indirect probes to return.
profile: classic
cluster: { nodes: 10 }
settings:
  probeIntervalTicks: 8
  suspicionMultiplier: 1
  suspicionMaxMultiplier: 1
  healthLimit: 0
  # A node sends no heartbeats until the introducer has replied, and would be removed if that took long.
  joinRetryTicks: 1
faults:
  - { at: 200, crash: n5 }
end: 500
expect: { detector-completeness: holds }
