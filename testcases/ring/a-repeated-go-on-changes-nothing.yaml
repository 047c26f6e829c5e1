title: A join ends although an operator sends go-on again and again
why: A go-on makes a new epoch only if there is a halt to end
source: RFC 9110, §9.2.2 (idempotent methods)
seed: 1
cluster: { nodes: 4 }
network: { latency: { min: 1, max: 8 } }
faults:
  - { at: 700, join: n4 }
  - { at: 750, change: go-on }
  - { at: 800, change: go-on }
  - { at: 850, change: go-on }
  - { at: 900, change: go-on }
  - { at: 950, change: go-on }
  - { at: 1000, change: go-on }
  - { at: 1050, change: go-on }
  - { at: 1100, change: go-on }
  - { at: 1150, change: go-on }
  - { at: 1200, change: go-on }
  - { at: 1250, change: go-on }
end: 1350
expect: { agreed-ring: holds }
