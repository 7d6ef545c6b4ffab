version: 1
scenario: kv-eventual
params: {nodes: 5, clients: 3, keys: 5, ops: 150, crashes: false}
seed: 27
semantics: 6
min_chaos: 513.000001ms
calm: true
faults:
  - pause: {target: n5} # only keeps the node idle
    at: 200ms
    for: 313.000001ms
  - pause: {target: n2} # only keeps the node idle
    at: 301ms
    for: 212.000001ms
overrides:
  - sync: {node: n2, file: rows, k: 1} # in step 8
    latency: 500µs
  - sync: {node: n2, file: directory, k: 1} # in step 8
    latency: 500µs
  - sync: {node: n1, file: rows, k: 1} # in step 33
    latency: 500µs
  - sync: {node: n1, file: directory, k: 1} # in step 33
    latency: 500µs
  - message: {from: n2, to: n3, type: eventual.Read, k: 1} # sent in step 1
    lost: true
  - message: {from: n2, to: n3, type: eventual.Write, k: 1} # sent in step 7
    lost: true
  - message: {from: n2, to: n1, type: eventual.Write, k: 1} # sent in step 15
    lost: true
  - message: {from: n2, to: n5, type: eventual.Write, k: 1} # sent in step 16
    lost: true
  - message: {from: c2, to: n2, type: eventual.Request, k: 3} # step 18; sent in step 17
    latency: 1ms
  - message: {from: n2, to: n4, type: eventual.Read, k: 2} # sent in step 18
    lost: true
  - message: {from: n2, to: n3, type: eventual.Read, k: 2} # step 21; sent in step 18
    latency: 1ms
  - message: {from: n3, to: n2, type: eventual.Found, k: 1} # step 22; sent in step 21
    latency: 1ms
  - message: {from: n2, to: c2, type: eventual.Reply, k: 3} # step 23; sent in step 22
    latency: 1ms
  - message: {from: c2, to: n2, type: eventual.Request, k: 4} # step 24; sent in step 23
    latency: 1ms
  - message: {from: n2, to: n4, type: eventual.Write, k: 2} # sent in step 24
    lost: true
  - message: {from: n2, to: n3, type: eventual.Write, k: 2} # sent in step 24
    lost: true
  - message: {from: n3, to: n4, type: eventual.Digest, k: 1} # sent in step 30
    lost: true
  - message: {from: n2, to: n3, type: eventual.Digest, k: 1} # sent in step 29
    lost: true
  - message: {from: n1, to: n2, type: eventual.Digest, k: 1} # sent in step 28
    lost: true
  - message: {from: n2, to: n1, type: eventual.Write, k: 2} # step 33; sent in step 32
    latency: 1ms
  - message: {from: n1, to: n2, type: eventual.Written, k: 1} # step 35; sent in step 33
    latency: 1ms
  - message: {from: n2, to: c2, type: eventual.Reply, k: 4} # step 36; sent in step 35
    latency: 1ms
  - message: {from: c2, to: n2, type: eventual.Request, k: 5} # sent in step 36
    lost: true
  - message: {from: n4, to: n1, type: eventual.Digest, k: 1} # sent in step 39; only keeps its receiver idle
    lost: true
  - message: {from: n1, to: n4, type: eventual.Handoff, k: 1} # sent in step 37
    lost: true
  - message: {from: n1, to: n3, type: eventual.Digest, k: 1} # sent in step 37
    lost: true
  - message: {from: c2, to: n3, type: eventual.Request, k: 1} # step 41; sent in step 40
    latency: 1ms
  - message: {from: n3, to: n4, type: eventual.Read, k: 1} # step 44; sent in step 41
    latency: 1ms
  - message: {from: n4, to: n3, type: eventual.Found, k: 1} # step 45; sent in step 44
    latency: 1ms
  - message: {from: n3, to: c2, type: eventual.Reply, k: 1} # step 46; sent in step 45
    latency: 1ms
workload:
  - {op: c2#6, put: {key: k1}, at: 0s}
  - {op: c2#28, delete: {key: k1}, at: 150ms}
  - {op: c2#32, get: {key: k1}, at: 170ms}
expect: {verdict: violated, properties: {regular: violated}, causes: ["regular: stale read"], near: {broken: 36, of: 100, distinct: true}, original: found.yaml, hash: 0a36ae262106455b, build: merged.exe, plan: 06911cd88620c658}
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
