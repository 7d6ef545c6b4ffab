version: 1
scenario: es-projection
params: {nodes: 1, clients: 1, streams: 3, ops: 150, snapshots: 0, crashes: 4}
seed: 3
semantics: 6
min_chaos: 204.065993ms
calm: true
faults:
  - crash: {target: c2} # step 9
    at: 187.815991ms
    for: 1ns
overrides:
  - message: {from: c2, to: n1, type: events.Request, k: 1} # step 5; sent at the start
    latency: 177.065989ms
  - message: {from: c1, to: n1, type: events.Request, k: 1} # step 6; sent in step 1
    latency: 37.06599ms
  - message: {from: n1, to: c1, type: events.Reply, k: 1} # sent in step 7; only keeps its receiver idle
    lost: true
  - message: {from: c2, to: n1, type: events.Request, k: 2} # sent in step 8
    lost: true
workload:
  - {op: c1#1, append: {stream: s2, expect: none}, at: 140ms}
expect: {verdict: violated, properties: {exactly-once: violated}, causes: ["exactly-once: event counted twice"], near: {broken: 19, of: 100, distinct: true}, original: found.yaml, hash: 6b07d0c5290b9c7a, build: merged.exe, plan: a1e01427d52d8220}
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
