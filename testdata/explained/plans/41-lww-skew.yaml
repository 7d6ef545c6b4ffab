version: 1
scenario: kv-hlc
params: {nodes: 3, clients: 3, keys: 5, ops: 150, skew: 300ms}
seed: 1
semantics: 6
min_chaos: 115.888659ms
calm: true
faults:
  - clock_offset: {target: n1, by: 70.799ms} # after step 1
    at: 16.317242ms
overrides:
  - draw: {node: c3, kind: think, op: 1, k: 1} # at the start
    value: 16.31724ms
  - draw: {node: c1, kind: kind, op: 1, k: 1} # in step 2
    value: 9
  - draw: {node: c1, kind: key, op: 1, k: 1} # in step 2
    value: 0
  - draw: {node: c3, kind: key, op: 2, k: 1} # in step 23
    value: 0
  - draw: {node: c3, kind: kind, op: 3, k: 1} # in step 38
    value: 4
  - draw: {node: c3, kind: key, op: 3, k: 1} # in step 38
    value: 0
  - message: {from: n1, to: n3, type: eventual.Read, k: 1} # sent in step 9
    lost: true
  - message: {from: n1, to: n2, type: eventual.Write, k: 1} # sent in step 15; only keeps its receiver idle
    lost: true
  - message: {from: n3, to: n1, type: eventual.Read, k: 1} # step 6; sent in step 3
    latency: 1ms
  - message: {from: n3, to: n2, type: eventual.Read, k: 1} # sent in step 3
    lost: true
  - message: {from: n1, to: n3, type: eventual.Found, k: 1} # step 7; sent in step 6
    latency: 1ms
  - message: {from: n3, to: c3, type: eventual.Reply, k: 1} # step 8; sent in step 7
    latency: 1ms
  - message: {from: c3, to: n3, type: eventual.Request, k: 2} # step 24; sent in step 23
    latency: 1ms
  - message: {from: n3, to: n2, type: eventual.Read, k: 2} # sent in step 24; only keeps its receiver idle
    lost: true
  - message: {from: n3, to: n1, type: eventual.Read, k: 2} # step 27; sent in step 24
    latency: 1ms
  - message: {from: n1, to: n3, type: eventual.Found, k: 2} # step 28; sent in step 27
    latency: 1ms
  - message: {from: n3, to: n2, type: eventual.Write, k: 1} # sent in step 30; only keeps its receiver idle
    lost: true
  - message: {from: n3, to: n1, type: eventual.Read, k: 3} # step 42; sent in step 39
    latency: 1ms
  - message: {from: n1, to: n3, type: eventual.Found, k: 3} # step 43; sent in step 42
    latency: 1ms
  - message: {from: n3, to: c3, type: eventual.Reply, k: 4} # step 44; sent in step 43
    latency: 1ms
workload: {c1: 1, c2: 0, c3: 3, c4: 0, c5: 0, c6: 0} # each of these clients is ended after so many operations
expect: {verdict: violated, properties: {regular: violated}, causes: ["regular: stale read"], near: {broken: 95, of: 100, distinct: true}, original: found.yaml, hash: dd0bba52e0e6ce2d, build: merged.exe, plan: d24347431c9d1725}
unpinned: # another run with this failure, for regression tests and simctl fixed
  params: {nodes: 3, clients: 2, keys: 5, ops: 1, skew: 300ms}
  seed: 1
  calm: true
  faults:
    - clock_offset: {target: n1, by: 115.133ms}
      at: 0s
  workload:
    - {op: c1#1, put: {key: k1}, at: 0s}
    - {op: c2#1, put: {key: k1}, at: 60.016881ms}
