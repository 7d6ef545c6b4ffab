version: 1
scenario: es
params: {nodes: 1, clients: 3, streams: 3, ops: 150, snapshots: 0}
seed: 1
semantics: 6
min_chaos: 388.208726ms
calm: true
faults:
  - pause: {target: n1} # after step 9
    at: 304.153264ms
    for: 71.305462ms
overrides:
  - draw: {node: n1, kind: "raft/election timeout", k: 1} # at the start
    value: 250.653264ms
  - draw: {node: c2, kind: think, op: 1, k: 1} # at the start
    value: 16.553811ms
  - draw: {node: c3, kind: think, op: 1, k: 1} # at the start
    value: 36.409657ms
  - message: {from: c2, to: n1, type: events.Request, k: 1} # step 7; sent in step 1
    latency: 239.349455ms
  - message: {from: c3, to: n1, type: events.Request, k: 1} # step 6; sent in step 2
    latency: 219.493608ms
workload: {c1: 0, c2: 2, c3: 2} # each of these clients is ended after so many operations
expect: {verdict: violated, properties: {no-lost-update: violated}, causes: ["no-lost-update: lost update"], near: {broken: 24, of: 100, distinct: true}, original: found.yaml, hash: 1f1fe391a37ced5d, build: merged.exe, plan: 77b12b5451af6694}
unpinned: # another run with this failure, for regression tests and simctl fixed
  params: {nodes: 1, clients: 3, streams: 3, ops: 150, snapshots: 0}
  seed: 1
  calm: true
  faults: []
  workload: {c1: 0, c2: 2, c3: 2}
