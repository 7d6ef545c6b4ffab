version: 1
scenario: kv-hlc
params: {nodes: 3, clients: 3, keys: 5, ops: 150, skew: 300ms}
seed: 1
semantics: 5
min_chaos: 24.560601ms
calm: true
faults:
  - clock_offset: {target: n3, by: -42.814ms} # before step 1
    at: 4.04µs
overrides:
  - draw: {node: c1, kind: kind, op: 1, k: 1} # in step 1
    value: 9
  - draw: {node: c1, kind: key, op: 1, k: 1} # in step 1
    value: 0
  - sync: {node: n3, file: rows, k: 1} # in step 10
    latency: 500µs
  - sync: {node: n3, file: directory, k: 1} # in step 10
    latency: 500µs
  - draw: {node: c3, kind: think, op: 2, k: 1} # in step 22
    value: 2.02µs
  - draw: {node: c3, kind: key, op: 2, k: 1} # in step 23
    value: 0
  - message: {from: c3, to: n3, type: eventual.Request, k: 1} # step 17; sent in step 16
    latency: 1.00202ms
  - message: {from: c1, to: n1, type: eventual.Request, k: 1} # step 2; sent in step 1
    latency: 1.00202ms
  - message: {from: n3, to: n1, type: eventual.Read, k: 1} # step 20; sent in step 17
    latency: 2.0101ms
  - message: {from: n3, to: n2, type: eventual.Read, k: 1} # sent in step 17
    lost: true
  - message: {from: n1, to: n2, type: eventual.Read, k: 1} # step 5; sent in step 2
    latency: 1.00202ms
  - message: {from: n1, to: n3, type: eventual.Read, k: 1} # sent in step 2
    lost: true
  - message: {from: n2, to: n1, type: eventual.Found, k: 1} # step 6; sent in step 5
    latency: 1.00202ms
  - message: {from: n1, to: c1, type: eventual.Reply, k: 1} # step 7; sent in step 6
    latency: 1.00202ms
  - message: {from: c1, to: n1, type: eventual.Request, k: 2} # step 8; sent in step 7
    latency: 1.00202ms
  - message: {from: n1, to: n2, type: eventual.Write, k: 1} # sent in step 8
    lost: true
  - message: {from: n1, to: n3, type: eventual.Write, k: 1} # step 10; sent in step 8
    latency: 1.00202ms
  - message: {from: n3, to: n1, type: eventual.Written, k: 1} # step 12; sent in step 10
    latency: 1.00202ms
  - message: {from: n1, to: c1, type: eventual.Reply, k: 2} # step 15; sent in step 14
    latency: 1.00202ms
  - message: {from: n3, to: c3, type: eventual.Reply, k: 1} # step 22; sent in step 21
    latency: 1.00202ms
  - message: {from: c3, to: n3, type: eventual.Request, k: 2} # step 24; sent in step 23
    latency: 1.00202ms
  - message: {from: n3, to: n2, type: eventual.Read, k: 2} # sent in step 24
    lost: true
  - message: {from: n3, to: n1, type: eventual.Read, k: 2} # step 27; sent in step 24
    latency: 1.00202ms
  - message: {from: n1, to: n3, type: eventual.Found, k: 2} # step 28; sent in step 27
    latency: 1.00202ms
  - message: {from: n3, to: c3, type: eventual.Reply, k: 2} # step 29; sent in step 28
    latency: 1.00202ms
  - message: {from: c3, to: n3, type: eventual.Request, k: 3} # step 30; sent in step 29
    latency: 1.00202ms
  - message: {from: n3, to: n2, type: eventual.Write, k: 1} # sent in step 30
    lost: true
  - message: {from: n3, to: n1, type: eventual.Write, k: 1} # step 32; sent in step 30
    latency: 1.00202ms
  - message: {from: n1, to: n3, type: eventual.Written, k: 1} # step 36; sent in step 32
    latency: 1.00202ms
  - message: {from: n3, to: c3, type: eventual.Reply, k: 3} # step 37; sent in step 36
    latency: 1.00202ms
  - message: {from: n1, to: n2, type: eventual.Read, k: 2} # step 42; sent in step 39
    latency: 1.00202ms
  - message: {from: n2, to: n1, type: eventual.Found, k: 2} # step 43; sent in step 42
    latency: 1.00202ms
  - message: {from: n1, to: c1, type: eventual.Reply, k: 3} # step 44; sent in step 43
    latency: 1.00202ms
workload: {c1: 2, c2: 0, c3: 2, c4: 0, c5: 0, c6: 0} # each of these clients is ended after so many operations
expect: {verdict: violated, properties: {regular: violated}, causes: ["regular: stale read"], near: {broken: 95, of: 100, distinct: true}, original: found.yaml, hash: e8a61f7cc21f4a53, build: merged.exe, plan: b517ebf078771de9}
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
