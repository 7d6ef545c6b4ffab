version: 1
scenario: es-snapshot
params: {nodes: 1, snapshots: 0, clients: 1, every: 1, crashes: 1, accounts: 1}
seed: 13554
semantics: 6
min_chaos: 639.454079ms
max_chaos: 639.454079ms
calm: true
faults:
  - crash: {target: c1, model: keep-subset} # step 14
    at: 252.168795ms
    for: 1ns
  - pause: {target: n1} # after step 15
    at: 267.668793ms
    for: 333.535286ms
overrides:
  - draw: {node: n1, kind: "raft/election timeout", k: 1} # at the start
    value: 214.168793ms
  - draw: {node: c1, kind: think, k: 1} # at the start
    value: 80.801284ms
  - message: {from: c1, to: n1, type: events.Request, k: 1} # step 5; sent in step 1
    latency: 138.61751ms
  - message: {from: c2, to: n1, type: events.Request, k: 1} # sent in step 17
    lost: true
workload: {c1: 6, c2: 1} # each of these clients is ended after so many operations
expect: {verdict: violated, properties: {same-as-replay: violated}, causes: ["same-as-replay: wrong balance"], near: {broken: 15, of: 100, distinct: true}, original: found.yaml, hash: 4943d13e1fe502a6, build: merged.exe, plan: 41500966281b96d8}
unpinned: # another run with this failure, for regression tests and simctl fixed
  params: {nodes: 1, snapshots: 0, clients: 1, every: 1, crashes: 1, accounts: 1}
  seed: 13554
  calm: true
  faults:
    - crash: {target: c1, model: keep-all}
      at: 300ms
      for: 100µs
  workload: drawn
