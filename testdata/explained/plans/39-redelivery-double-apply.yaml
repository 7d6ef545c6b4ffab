version: 1
scenario: es-projection
params: {nodes: 1, clients: 1, streams: 3, ops: 150, snapshots: 0, crashes: 4}
seed: 3
semantics: 6
min_chaos: 183.791356ms
calm: true
faults:
  - crash: {target: c2} # step 9
    at: 167.541354ms
    for: 1ns
overrides:
  - draw: {node: n1, kind: "raft/election timeout", k: 1} # at the start
    value: 151.541351ms
  - message: {from: c2, to: n1, type: events.Request, k: 1} # step 5; sent at the start
    latency: 156.791352ms
  - message: {from: c1, to: n1, type: events.Request, k: 1} # step 6; sent in step 1
    latency: 16.791353ms
  - message: {from: n1, to: c1, type: events.Reply, k: 1} # sent in step 7; only keeps its receiver idle
    lost: true
  - message: {from: c2, to: n1, type: events.Request, k: 2} # sent in step 8
    lost: true
workload:
  - {op: c1#1, append: {stream: s2, expect: none}, at: 140ms}
expect: {verdict: violated, properties: {exactly-once: violated}, causes: ["exactly-once: event counted twice"], near: {broken: 19, of: 100, distinct: true}, original: found.yaml, hash: 2cc3d2a7b3789b1c, build: merged.exe, plan: 97e40a863f17b525}
unpinned: # another run with this failure, for regression tests and simctl fixed
  params: {nodes: 1, clients: 1, streams: 3, ops: 150, snapshots: 0, crashes: 4}
  seed: 3
  calm: true
  faults:
    - crash: {target: c2}
      at: 210ms
      for: 100µs
  workload:
    - {op: c1#1, append: {stream: s2, expect: none}, at: 140ms}
