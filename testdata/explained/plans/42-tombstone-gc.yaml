version: 1
scenario: kv-eventual
params: {nodes: 4, clients: 2, keys: 5, ops: 150, crashes: false}
seed: 2
semantics: 6
min_chaos: 1.011000002s
calm: true
faults:
  - pause: {target: n2} # only keeps the node idle
    at: 200ms
    for: 811.000002ms
overrides:
  - message: {from: n1, to: n4, type: eventual.Read, k: 1} # sent in step 1
    lost: true
  - message: {from: n1, to: n4, type: eventual.Write, k: 1} # sent in step 7
    lost: true
  - message: {from: n2, to: n3, type: eventual.Read, k: 1} # sent in step 16
    lost: true
  - message: {from: n2, to: n3, type: eventual.Write, k: 1} # sent in step 22
    lost: true
  - message: {from: c1, to: n1, type: eventual.Request, k: 3} # sent in step 30
    lost: true
  - message: {from: n3, to: n4, type: eventual.Digest, k: 1} # sent in step 32
    lost: true
  - message: {from: n4, to: n1, type: eventual.Digest, k: 1} # sent in step 33
    lost: true
  - message: {from: n1, to: n3, type: eventual.Digest, k: 1} # sent in step 36
    lost: true
  - message: {from: n3, to: n1, type: eventual.Digest, k: 1} # sent in step 37
    lost: true
  - message: {from: n1, to: n4, type: eventual.Digest, k: 1} # sent in step 40
    lost: true
  - message: {from: n4, to: n3, type: eventual.Digest, k: 1} # sent in step 42
    lost: true
  - message: {from: n3, to: n4, type: eventual.Read, k: 1} # step 53; sent in step 44
    latency: 244.500001ms
  - message: {from: n3, to: n4, type: eventual.Digest, k: 2} # sent in step 48
    lost: true
  - message: {from: n4, to: n1, type: eventual.Digest, k: 2} # sent in step 49
    lost: true
  - message: {from: n3, to: n1, type: eventual.Digest, k: 2} # sent in step 51; only keeps its receiver idle
    lost: true
  - message: {from: n1, to: n3, type: eventual.Digest, k: 2} # sent in step 50
    lost: true
workload:
  - {op: c1#1, put: {key: k5}, at: 0s}
  - {op: c2#1, delete: {key: k5}, at: 80ms}
  - {op: c1#2, get: {key: k5}, at: 150ms}
expect: {verdict: violated, properties: {regular: violated}, causes: ["regular: stale read"], near: {broken: 92, of: 100, distinct: true}, original: found.yaml, hash: 4ae39dedbfbba846, build: merged.exe, plan: 65aee82b453e7f1e}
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
