version: 1
scenario: kv-eventual
params: {nodes: 4, clients: 2, keys: 5, ops: 150, crashes: false}
seed: 2
semantics: 5
min_chaos: 1.054000001s
calm: true
faults:
  - pause: {target: n1} # only keeps the node idle
    at: 200ms
    for: 854.000001ms
overrides:
  - sync: {node: n2, file: rows, k: 1} # in step 8
    latency: 500µs
  - sync: {node: n3, file: rows, k: 1} # in step 9
    latency: 500µs
  - sync: {node: n2, file: directory, k: 1} # in step 8
    latency: 500µs
  - sync: {node: n3, file: directory, k: 1} # in step 9
    latency: 500µs
  - sync: {node: n2, file: rows, k: 2} # in step 23
    latency: 500µs
  - sync: {node: n4, file: rows, k: 1} # in step 26
    latency: 500µs
  - sync: {node: n4, file: directory, k: 1} # in step 26
    latency: 500µs
  - message: {from: c1, to: n1, type: eventual.Request, k: 1} # step 1; sent at the start
    latency: 1ms
  - message: {from: n1, to: n3, type: eventual.Read, k: 1} # step 4; sent in step 1
    latency: 2.000001ms
  - message: {from: n1, to: n2, type: eventual.Read, k: 1} # step 2; sent in step 1
    latency: 1ms
  - message: {from: n1, to: n4, type: eventual.Read, k: 1} # sent in step 1
    lost: true
  - message: {from: n2, to: n1, type: eventual.Found, k: 1} # step 3; sent in step 2
    latency: 1ms
  - message: {from: n3, to: n1, type: eventual.Found, k: 1} # step 5; sent in step 4
    latency: 1ms
  - message: {from: n1, to: c1, type: eventual.Reply, k: 1} # step 6; sent in step 5
    latency: 1ms
  - message: {from: c1, to: n1, type: eventual.Request, k: 2} # step 7; sent in step 6
    latency: 1ms
  - message: {from: n1, to: n3, type: eventual.Write, k: 1} # step 9; sent in step 7
    latency: 1.000001ms
  - message: {from: n1, to: n2, type: eventual.Write, k: 1} # step 8; sent in step 7
    latency: 1ms
  - message: {from: n1, to: n4, type: eventual.Write, k: 1} # sent in step 7
    lost: true
  - message: {from: n2, to: n1, type: eventual.Written, k: 1} # step 12; sent in step 8
    latency: 1.000003ms
  - message: {from: n3, to: n1, type: eventual.Written, k: 1} # step 13; sent in step 9
    latency: 1.000003ms
  - message: {from: n1, to: c1, type: eventual.Reply, k: 2} # step 14; sent in step 13
    latency: 1ms
  - message: {from: n2, to: n3, type: eventual.Read, k: 1} # sent in step 16
    lost: true
  - message: {from: n2, to: n3, type: eventual.Write, k: 1} # sent in step 22
    lost: true
  - message: {from: c1, to: n1, type: eventual.Request, k: 3} # sent in step 30
    lost: true
  - message: {from: n2, to: n3, type: eventual.Digest, k: 1} # sent in step 31
    lost: true
  - message: {from: n3, to: n4, type: eventual.Digest, k: 1} # sent in step 32
    lost: true
  - message: {from: n2, to: n4, type: eventual.Write, k: 2} # sent in step 34
    lost: true
  - message: {from: n2, to: n4, type: eventual.Digest, k: 1} # sent in step 35
    lost: true
  - message: {from: n4, to: n2, type: eventual.Digest, k: 1} # sent in step 37
    lost: true
  - message: {from: c1, to: n2, type: eventual.Request, k: 1} # sent in step 39
    lost: true
  - message: {from: n4, to: n3, type: eventual.Digest, k: 1} # sent in step 42
    lost: true
  - message: {from: n3, to: n2, type: eventual.Digest, k: 1} # sent in step 41
    lost: true
  - message: {from: c1, to: n3, type: eventual.Request, k: 1} # sent in step 43
    lost: true
  - message: {from: n2, to: n3, type: eventual.Digest, k: 2} # sent in step 44
    lost: true
  - message: {from: n3, to: n4, type: eventual.Digest, k: 2} # sent in step 45
    lost: true
  - message: {from: n2, to: n4, type: eventual.Digest, k: 2} # sent in step 47
    lost: true
  - message: {from: n4, to: n2, type: eventual.Digest, k: 2} # sent in step 49; only keeps its receiver idle
    lost: true
  - message: {from: c1, to: n4, type: eventual.Request, k: 1} # step 51; sent in step 50
    latency: 1ms
  - message: {from: n4, to: n3, type: eventual.Read, k: 1} # step 54; sent in step 51
    latency: 1ms
  - message: {from: n3, to: n4, type: eventual.Found, k: 1} # step 55; sent in step 54
    latency: 1ms
  - message: {from: n4, to: c1, type: eventual.Reply, k: 1} # step 56; sent in step 55
    latency: 1ms
workload:
  - {op: c1#1, put: {key: k5}, at: 0s}
  - {op: c2#1, delete: {key: k5}, at: 80ms}
  - {op: c1#2, get: {key: k5}, at: 150ms}
expect: {verdict: violated, properties: {regular: violated}, causes: ["regular: stale read"], near: {broken: 92, of: 100, distinct: true}, original: found.yaml, hash: 56ac05ccb3db097b, build: merged.exe, plan: 289dc39008aee218}
unpinned: # another run with this failure, for regression tests and simctl fixed
  params: {nodes: 4, clients: 2, keys: 5, ops: 150, crashes: false}
  seed: 2
  calm: true
  faults:
    - clog: {target: n4}
      at: 20ms
      for: 1.06s
    - delay: {extra: 0s..80.8ms}
      at: 140ms
      for: 90ms
    - partition_one_way: {target: n2, way: out}
      at: 240ms
      for: 1.27s
  workload:
    - {op: c1#1, put: {key: k5}, at: 0s}
    - {op: c2#1, delete: {key: k5}, at: 80ms}
    - {op: c1#2, get: {key: k5}, at: 150ms}
