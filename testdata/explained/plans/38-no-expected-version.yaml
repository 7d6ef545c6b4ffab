version: 1
scenario: es
params: {nodes: 1, clients: 3, streams: 3, ops: 150, snapshots: 0}
seed: 1
semantics: 6
min_chaos: 300.402002ms
calm: true
faults: []
overrides:
  - draw: {node: n1, kind: "raft/election timeout", k: 1} # at the start
    value: 272.19438ms
  - draw: {node: c2, kind: think, op: 1, k: 1} # at the start
    value: 78.947596ms
  - draw: {node: c3, kind: think, op: 1, k: 1} # at the start
    value: 30.996673ms
  - sync: {node: n1, file: raft/log, k: 1} # in step 3
    latency: 500µs
  - sync: {node: n1, file: directory, k: 1} # in step 3
    latency: 500µs
  - draw: {node: c3, kind: think, op: 2, k: 1} # in step 9
    value: 20.683381ms
  - draw: {node: c2, kind: think, op: 2, k: 1} # in step 8
    value: 22.723878ms
  - message: {from: c3, to: n1, type: events.Request, k: 1} # step 6; sent in step 1
    latency: 242.705787ms
  - message: {from: c2, to: n1, type: events.Request, k: 1} # step 5; sent in step 2
    latency: 194.752844ms
workload: {c1: 0, c2: 2, c3: 2} # each of these clients is ended after so many operations
expect: {verdict: violated, properties: {no-lost-update: violated}, causes: ["no-lost-update: lost update"], near: {broken: 24, of: 100, distinct: true}, original: found.yaml, hash: 38b73b9a0af3319f, build: merged.exe, plan: d41f56c4e2f9aa28}
unpinned: # another run with this failure, for regression tests and simctl fixed
  params: {nodes: 1, clients: 3, streams: 3, ops: 150, snapshots: 0}
  seed: 1
  calm: true
  faults: []
  workload: {c1: 0, c2: 2, c3: 2}
