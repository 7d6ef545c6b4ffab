version: 1
scenario: es-projection
params: {nodes: 1, clients: 1, streams: 3, ops: 150, snapshots: 0, crashes: 4}
seed: 3
semantics: 5
min_chaos: 182.250005ms
calm: true
faults:
  - crash: {target: c2, model: keep-prefix} # step 9
    at: 166.000003ms
    for: 1ns
overrides:
  - draw: {node: n1, kind: "raft/election timeout", k: 1} # at the start
    value: 150ms
  - crash: {node: c2, k: 1} # step 9
    kept: 0
  - message: {from: c2, to: n1, type: events.Request, k: 1} # step 7; sent at the start
    latency: 157.000002ms
  - message: {from: c1, to: n1, type: events.Request, k: 1} # step 5; sent in step 1
    latency: 15.250001ms
  - message: {from: n1, to: c1, type: events.Reply, k: 1} # sent in step 6; only keeps its receiver idle
    lost: true
  - message: {from: c2, to: n1, type: events.Request, k: 2} # sent in step 8
    lost: true
workload:
  - {op: c1#1, append: {stream: s2, expect: none}, at: 140ms}
expect: {verdict: violated, properties: {exactly-once: violated}, causes: ["exactly-once: event counted twice"], near: {broken: 19, of: 100, distinct: true}, original: found.yaml, hash: 7f5bfdac27e202b1, build: merged.exe, plan: 22ce3f23aa269530}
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
