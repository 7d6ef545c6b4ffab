version: 1
scenario: es-snapshot
params: {nodes: 1, snapshots: 0, clients: 1, every: 1, crashes: 1, accounts: 1}
seed: 13554
semantics: 6
min_chaos: 321.284373ms
max_chaos: 321.284373ms
calm: true
faults:
  - crash: {target: c1, model: torn-tail} # step 15
    at: 190.923893ms
    for: 1ns
  - pause: {target: n1} # after step 16
    at: 206.423891ms
    for: 76.610482ms
overrides:
  - draw: {node: n1, kind: "raft/election timeout", k: 1} # at the start
    value: 152.923891ms
  - draw: {node: c1, kind: think, k: 1} # at the start
    value: 119.717882ms
  - draw: {node: c2, kind: think, k: 1} # at the start
    value: 154.882612ms
  - draw: {node: c1, kind: think, op: 3, k: 2} # in step 16
    value: 92.110478ms
  - message: {from: c1, to: n1, type: events.Request, k: 1} # step 6; sent in step 1
    latency: 38.45601ms
  - message: {from: c2, to: n1, type: events.Request, k: 1} # sent in step 3
    lost: true
workload: {c1: 6, c2: 1} # each of these clients is ended after so many operations
expect: {verdict: violated, properties: {same-as-replay: violated}, causes: ["same-as-replay: wrong balance"], near: {broken: 15, of: 100, distinct: true}, original: found.yaml, hash: 0e1b7aba4ac3fe5f, build: merged.exe, plan: 68641d4a627b524a}
unpinned: # another run with this failure, for regression tests and simctl fixed
  params: {nodes: 1, snapshots: 0, clients: 1, every: 1, crashes: 1, accounts: 1}
  seed: 13554
  calm: true
  faults:
    - crash: {target: c1, model: keep-all}
      at: 300ms
      for: 100µs
  workload: drawn
