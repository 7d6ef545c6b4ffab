version: 1
scenario: kv-hlc
params: {nodes: 3, clients: 3, keys: 5, ops: 150, skew: 300ms}
seed: 1
semantics: 6
min_chaos: 68.649089ms
calm: true
faults:
  - clock_offset: {target: n2, by: 70.799ms} # before step 1
    at: 1ns
overrides:
  - draw: {node: c2, kind: key, op: 1, k: 1} # in step 1
    value: 0
  - draw: {node: c3, kind: kind, op: 1, k: 1} # in step 16
    value: 5
  - draw: {node: c3, kind: key, op: 1, k: 1} # in step 16
    value: 0
  - draw: {node: c2, kind: key, op: 2, k: 1} # in step 31
    value: 0
  - message: {from: n2, to: n1, type: eventual.Read, k: 1} # sent in step 2
    lost: true
  - message: {from: n2, to: n3, type: eventual.Write, k: 1} # sent in step 8
    lost: true
  - message: {from: c3, to: n3, type: eventual.Request, k: 1} # step 17; sent in step 16
    latency: 1ms
  - message: {from: n3, to: n2, type: eventual.Read, k: 1} # step 20; sent in step 17
    latency: 1ms
  - message: {from: n3, to: n1, type: eventual.Read, k: 1} # sent in step 17
    lost: true
  - message: {from: n2, to: n3, type: eventual.Found, k: 1} # step 21; sent in step 20
    latency: 1ms
  - message: {from: n3, to: c3, type: eventual.Reply, k: 1} # step 22; sent in step 21
    latency: 1ms
  - message: {from: c3, to: n3, type: eventual.Request, k: 2} # step 23; sent in step 22
    latency: 1ms
  - message: {from: n3, to: n2, type: eventual.Write, k: 1} # step 25; sent in step 23
    latency: 1.000001ms
  - message: {from: n3, to: n1, type: eventual.Write, k: 1} # sent in step 23
    lost: true
  - message: {from: n2, to: n3, type: eventual.Written, k: 1} # step 29; sent in step 25
    latency: 1ms
  - message: {from: n3, to: c3, type: eventual.Reply, k: 2} # step 30; sent in step 29
    latency: 1ms
  - message: {from: n2, to: n1, type: eventual.Read, k: 2} # step 35; sent in step 32
    latency: 1ms
  - message: {from: n1, to: n2, type: eventual.Found, k: 1} # step 36; sent in step 35
    latency: 1ms
  - message: {from: n2, to: c2, type: eventual.Reply, k: 3} # step 37; sent in step 36
    latency: 1ms
workload: {c1: 0, c2: 2, c3: 1, c4: 0, c5: 0, c6: 0} # each of these clients is ended after so many operations
expect: {verdict: violated, properties: {regular: violated}, causes: ["regular: stale read"], near: {broken: 95, of: 100, distinct: true}, original: found.yaml, hash: 39ca05ae7018b21d, build: merged.exe, plan: 1e8f8b2580dd98d0}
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
