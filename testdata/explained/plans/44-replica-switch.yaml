version: 1
scenario: kv-sequential
params: {nodes: 3, clients: 1, keys: 3, ops: 300}
seed: 2
semantics: 5
min_chaos: 522.01616ms
calm: true
faults:
  - pause: {target: n1} # only keeps the node idle
    at: 332.177898ms
    for: 189.838262ms
overrides:
  - draw: {node: n1, kind: "raft/election timeout", k: 1} # at the start
    value: 278.177898ms
  - draw: {node: n2, kind: "raft/election timeout", k: 1} # at the start
    value: 290ms
  - draw: {node: n3, kind: "raft/election timeout", k: 1} # at the start
    value: 290ms
  - sync: {node: n1, file: raft/log, k: 1} # in step 1
    latency: 500µs
  - sync: {node: n1, file: directory, k: 1} # in step 1
    latency: 500µs
  - sync: {node: n3, file: raft/log, k: 1} # in step 3
    latency: 500µs
  - message: {from: n1, to: n2, type: raft/raft.VoteRequest, k: 1} # sent in step 1
    lost: true
  - message: {from: n1, to: n3, type: raft/raft.VoteRequest, k: 1} # step 3; sent in step 1
    latency: 1ms
  - message: {from: n3, to: n1, type: raft/raft.VoteReply, k: 1} # step 5; sent in step 3
    latency: 1ms
  - message: {from: n1, to: n3, type: raft/raft.Append, k: 1} # sent in step 5; only keeps its receiver idle
    lost: true
  - message: {from: c1, to: n1, type: sequential.Request, k: 2} # sent in step 17
    lost: true
  - message: {from: c1, to: n2, type: sequential.Request, k: 1} # step 19; sent in step 18
    latency: 1.014139ms
  - message: {from: n2, to: c1, type: sequential.Reply, k: 1} # step 20; sent in step 19
    latency: 1.00202ms
workload:
  - {op: c1#1, put: {key: k1}, at: 290ms}
  - {op: c1#2, get: {key: k1}, at: 320ms}
expect: {verdict: violated, properties: {sequential: violated, read-your-writes: violated, causal: violated}, causes: ["read-your-writes: own write not read", "causal: causality broken", "sequential: causality broken"], near: {broken: 12, of: 100, distinct: true}, original: found.yaml, hash: 89ec7c7a9b5dc9c7, build: merged.exe, plan: 4c0627f57a577525}
unpinned: # another run with this failure, for regression tests and simctl fixed
  params: {nodes: 3, clients: 1, keys: 3, ops: 300}
  seed: 2
  calm: true
  faults:
    - clock_drift: {target: n1, ppm: -25000}
      at: 0s
    - flap: {down: 187.2ms, up: 475.9ms}
      at: 320ms
      for: 210ms
  workload:
    - {op: c1#1, put: {key: k1}, at: 290ms}
    - {op: c1#2, get: {key: k1}, at: 320ms}
