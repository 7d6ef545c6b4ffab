version: 1
scenario: kv-eventual
params: {nodes: 4, clients: 2, keys: 5, ops: 150, crashes: false}
seed: 2
semantics: 6
min_chaos: 1.016500002s
calm: true
faults:
  - pause: {target: n1} # only keeps the node idle
    at: 200ms
    for: 816.500002ms
overrides:
  - message: {from: n1, to: n3, type: eventual.Read, k: 1} # sent in step 1
    lost: true
  - message: {from: n1, to: n3, type: eventual.Write, k: 1} # step 40; sent in step 7
    latency: 572.5ms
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
  - message: {from: n2, to: n4, type: eventual.Digest, k: 1} # sent in step 35
    lost: true
  - message: {from: n4, to: n2, type: eventual.Digest, k: 1} # sent in step 37
    lost: true
  - message: {from: c1, to: n2, type: eventual.Request, k: 1} # sent in step 39
    lost: true
  - message: {from: n3, to: n2, type: eventual.Digest, k: 1} # sent in step 42
    lost: true
  - message: {from: n4, to: n3, type: eventual.Digest, k: 1} # sent in step 43
    lost: true
  - message: {from: c1, to: n3, type: eventual.Request, k: 1} # step 52; sent in step 45
    latency: 250.000001ms
  - message: {from: n2, to: n3, type: eventual.Digest, k: 2} # sent in step 46
    lost: true
  - message: {from: n3, to: n4, type: eventual.Digest, k: 2} # sent in step 47
    lost: true
  - message: {from: n2, to: n4, type: eventual.Digest, k: 2} # sent in step 49
    lost: true
  - message: {from: n4, to: n2, type: eventual.Digest, k: 2} # sent in step 51; only keeps its receiver idle
    lost: true
  - message: {from: n3, to: n2, type: eventual.Read, k: 1} # sent in step 52; only keeps its receiver idle
    lost: true
workload:
  - {op: c1#1, put: {key: k5}, at: 0s}
  - {op: c2#1, delete: {key: k5}, at: 80ms}
  - {op: c1#2, get: {key: k5}, at: 150ms}
expect: {verdict: violated, properties: {regular: violated}, causes: ["regular: stale read"], near: {broken: 92, of: 100, distinct: true}, original: found.yaml, hash: 4ce657b1439a1b95, build: merged.exe, plan: 22ea1e47dca9f85f}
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
