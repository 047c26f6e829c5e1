title: Without write-back a later read may return an older value
why: >-
  R + W > N lets a read meet each finished write, and says nothing of a write that is still under way. k lies on n1,
  n2 and n4. The second write has reached n1 alone; n3 asks n1 and n4 and sees it, then n5 asks n2 and n4 and does
  not, which is a stale read
source: Attiya, Bar-Noy, Dolev, Sharing memory robustly in message-passing systems, JACM 1995, §3
cluster: { nodes: 5, replicas: 3, tokens: 64 }
settings: { readWriteBack: off }
network: { latency: { min: 1, max: 5 } }
faults:
  - { at: 500, operation: { put: k, value: old, by: n1 } }
  - { at: 590, latency: { min: 200, max: 200 }, from: n1, to: [n2, n4], until: 605 }
  - { at: 590, latency: { min: 200, max: 200 }, from: n3, to: n2 }
  - { at: 590, latency: { min: 200, max: 200 }, from: n5, to: n1 }
  - { at: 600, operation: { put: k, value: new, by: n1 } }
  - { at: 610, operation: { read: k, by: n3 } }
  - { at: 611, latency: { min: 200, max: 200 }, from: n3, to: n4 }
  - { at: 630, operation: { read: k, by: n5 } }
end: 1000
expect: { register: broken }
