version: 1
scenario: kv-eventual
params: {nodes: 5, clients: 3, keys: 5, ops: 150, crashes: false}
seed: 27
semantics: 6
min_chaos: 517.032321ms
calm: true
faults:
  - pause: {target: n5} # only keeps the node idle
    at: 200ms
    for: 317.032321ms
  - pause: {target: n2} # only keeps the node idle
    at: 250.00202ms
    for: 267.030301ms
overrides:
  - sync: {node: n2, file: rows, k: 1} # in step 8
    latency: 500µs
  - sync: {node: n4, file: rows, k: 1} # in step 9
    latency: 500µs
  - sync: {node: n4, file: directory, k: 1} # in step 9
    latency: 500µs
  - sync: {node: n1, file: rows, k: 1} # in step 31
    latency: 500µs
  - sync: {node: n1, file: directory, k: 1} # in step 31
    latency: 500µs
  - message: {from: c2, to: n2, type: eventual.Request, k: 1} # step 1; sent at the start
    latency: 1.00202ms
  - message: {from: n2, to: n4, type: eventual.Read, k: 1} # step 4; sent in step 1
    latency: 1.00202ms
  - message: {from: n2, to: n3, type: eventual.Read, k: 1} # sent in step 1
    lost: true
  - message: {from: n4, to: n2, type: eventual.Found, k: 1} # step 5; sent in step 4
    latency: 1.00202ms
  - message: {from: n2, to: c2, type: eventual.Reply, k: 1} # step 6; sent in step 5
    latency: 1.00202ms
  - message: {from: c2, to: n2, type: eventual.Request, k: 2} # step 7; sent in step 6
    latency: 145.99394ms
  - message: {from: n2, to: n4, type: eventual.Write, k: 1} # step 9; sent in step 7
    latency: 1.00202ms
  - message: {from: n2, to: n3, type: eventual.Write, k: 1} # sent in step 7
    lost: true
  - message: {from: n4, to: n2, type: eventual.Written, k: 1} # step 13; sent in step 9
    latency: 1.00202ms
  - message: {from: n2, to: c2, type: eventual.Reply, k: 2} # step 14; sent in step 13
    latency: 1.00202ms
  - message: {from: c2, to: n2, type: eventual.Request, k: 3} # step 15; sent in step 14
    latency: 1.00202ms
  - message: {from: n2, to: n4, type: eventual.Read, k: 2} # step 18; sent in step 15
    latency: 1.00202ms
  - message: {from: n2, to: n3, type: eventual.Read, k: 2} # sent in step 15
    lost: true
  - message: {from: n4, to: n2, type: eventual.Found, k: 2} # step 19; sent in step 18
    latency: 1.00202ms
  - message: {from: n2, to: c2, type: eventual.Reply, k: 3} # step 20; sent in step 19
    latency: 1.00202ms
  - message: {from: c2, to: n2, type: eventual.Request, k: 4} # step 21; sent in step 20
    latency: 1.00202ms
  - message: {from: n2, to: n4, type: eventual.Write, k: 2} # sent in step 21
    lost: true
  - message: {from: n2, to: n3, type: eventual.Write, k: 2} # sent in step 21
    lost: true
  - message: {from: n3, to: n4, type: eventual.Digest, k: 1} # sent in step 27
    lost: true
  - message: {from: n2, to: n3, type: eventual.Digest, k: 1} # sent in step 26
    lost: true
  - message: {from: n1, to: n2, type: eventual.Digest, k: 1} # sent in step 25
    lost: true
  - message: {from: n2, to: n1, type: eventual.Write, k: 1} # sent in step 29
    lost: true
  - message: {from: n2, to: n1, type: eventual.Write, k: 2} # step 31; sent in step 30
    latency: 1.00202ms
  - message: {from: n1, to: n2, type: eventual.Written, k: 1} # step 33; sent in step 31
    latency: 1.00202ms
  - message: {from: n2, to: c2, type: eventual.Reply, k: 4} # step 34; sent in step 33
    latency: 1.00202ms
  - message: {from: c2, to: n2, type: eventual.Request, k: 5} # sent in step 34
    lost: true
  - message: {from: n1, to: n4, type: eventual.Handoff, k: 1} # sent in step 35
    lost: true
  - message: {from: n1, to: n3, type: eventual.Digest, k: 1} # sent in step 35
    lost: true
  - message: {from: n4, to: n1, type: eventual.Digest, k: 1} # sent in step 37; only keeps its receiver idle
    lost: true
  - message: {from: c2, to: n3, type: eventual.Request, k: 1} # step 39; sent in step 38
    latency: 1.00202ms
  - message: {from: n3, to: n4, type: eventual.Read, k: 1} # step 42; sent in step 39
    latency: 1.00202ms
  - message: {from: n4, to: n3, type: eventual.Found, k: 1} # step 43; sent in step 42
    latency: 1.00202ms
  - message: {from: n3, to: c2, type: eventual.Reply, k: 1} # step 44; sent in step 43
    latency: 1.00202ms
workload:
  - {op: c2#6, put: {key: k1}, at: 0s}
  - {op: c2#28, delete: {key: k1}, at: 150ms}
  - {op: c2#32, get: {key: k1}, at: 170ms}
expect: {verdict: violated, properties: {regular: violated}, causes: ["regular: stale read"], near: {broken: 36, of: 100, distinct: true}, original: found.yaml, hash: a63528b2d0da1973, build: merged.exe, plan: ec3d9a64dee527ab}
unpinned: # another run with this failure, for regression tests and simctl fixed
  params: {nodes: 5, clients: 3, keys: 5, ops: 150, crashes: false}
  seed: 27
  calm: true
  faults:
    - partition: {target: [n1, n2]}
      at: 170ms
      for: 320ms
  workload:
    - {op: c2#6, put: {key: k1}, at: 0s}
    - {op: c2#28, delete: {key: k1}, at: 150ms}
    - {op: c2#32, get: {key: k1}, at: 170ms}
