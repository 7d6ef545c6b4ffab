version: 1
scenario: es-snapshot
params: {nodes: 1, snapshots: 0, clients: 1, every: 1, crashes: 1, accounts: 1}
seed: 13554
semantics: 5
min_chaos: 265.502024ms
max_chaos: 265.502024ms
calm: true
faults:
  - crash: {target: c1, model: keep-all} # step 15
    at: 258.000002ms
    for: 1ns
overrides:
  - draw: {node: n1, kind: "raft/election timeout", k: 1} # at the start
    value: 250ms
  - draw: {node: c1, kind: think, k: 1} # at the start
    value: 2.02µs
  - draw: {node: c2, kind: think, k: 1} # at the start
    value: 15.04848ms
  - sync: {node: n1, file: raft/log, k: 1} # in step 3
    latency: 500µs
  - sync: {node: n1, file: directory, k: 1} # in step 3
    latency: 500µs
  - sync: {node: n1, file: raft/log, k: 2} # in step 4
    latency: 500µs
  - sync: {node: n1, file: raft/log, k: 3} # in step 10
    latency: 500µs
  - sync: {node: c1, file: snapshot.new, k: 1} # in step 12
    latency: 500µs
  - sync: {node: c1, file: directory, k: 1} # in step 13
    latency: 500µs
  - draw: {node: c1, kind: think, op: 3, k: 2} # in step 16
    value: 2.02µs
  - message: {from: c1, to: n1, type: events.Request, k: 1} # step 6; sent in step 1
    latency: 251.497981ms
  - message: {from: c2, to: n1, type: events.Request, k: 1} # sent in step 2
    lost: true
  - message: {from: n1, to: c1, type: events.Reply, k: 1} # step 7; sent in step 6
    latency: 1ms
  - message: {from: c1, to: n1, type: events.Request, k: 2} # step 8; sent in step 7
    latency: 1ms
  - message: {from: n1, to: c1, type: events.Reply, k: 2} # step 9; sent in step 8
    latency: 1ms
  - message: {from: c1, to: n1, type: events.Request, k: 3} # step 10; sent in step 9
    latency: 1ms
  - message: {from: n1, to: c1, type: events.Reply, k: 3} # step 12; sent in step 11
    latency: 1ms
  - message: {from: c1, to: n1, type: events.Request, k: 4} # step 18; sent in step 17
    latency: 1ms
  - message: {from: n1, to: c1, type: events.Reply, k: 4} # step 19; sent in step 18
    latency: 1ms
  - message: {from: c1, to: n1, type: events.Request, k: 5} # step 20; sent in step 19
    latency: 1ms
  - message: {from: n1, to: c1, type: events.Reply, k: 5} # step 21; sent in step 20
    latency: 1ms
  - message: {from: c1, to: n1, type: events.Request, k: 6} # step 22; sent in step 21
    latency: 1ms
workload: {c1: 6, c2: 1} # each of these clients is ended after so many operations
expect: {verdict: violated, properties: {same-as-replay: violated}, causes: ["same-as-replay: wrong balance"], near: {broken: 15, of: 100, distinct: true}, original: found.yaml, hash: c346d8d4ea8dbd1b, build: merged.exe, plan: 91b9a43259770606}
unpinned: # another run with this failure, for regression tests and simctl fixed
  params: {nodes: 1, snapshots: 0, clients: 1, every: 1, crashes: 1, accounts: 1}
  seed: 13554
  calm: true
  faults:
    - crash: {target: c1, model: keep-all}
      at: 300ms
      for: 100µs
  workload: drawn
