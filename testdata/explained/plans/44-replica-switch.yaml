version: 1
scenario: kv-sequential
params: {nodes: 3, clients: 1, keys: 3, ops: 300}
seed: 2
semantics: 6
min_chaos: 522.006061ms
calm: true
faults:
  - pause: {target: n1} # only keeps the node idle
    at: 294.01212ms
    for: 227.993941ms
overrides:
  - draw: {node: n1, kind: "raft/election timeout", k: 1} # at the start
    value: 180.347196ms
  - draw: {node: n3, kind: "raft/election timeout", k: 1} # at the start
    value: 272.25218ms
  - sync: {node: n2, file: raft/log, k: 3} # in step 14
    latency: 500µs
  - message: {from: n1, to: n3, type: raft/raft.VoteRequest, k: 1} # step 5; sent in step 1
    latency: 68.410724ms
  - message: {from: n2, to: n1, type: raft/raft.VoteReply, k: 1} # step 6; sent in step 3
    latency: 60.662904ms
  - message: {from: n1, to: n3, type: raft/raft.Append, k: 1} # sent in step 6
    lost: true
  - message: {from: n3, to: n1, type: raft/raft.VoteReply, k: 1} # sent in step 5
    lost: true
  - message: {from: c1, to: n1, type: sequential.Request, k: 1} # step 13; sent in step 12
    latency: 1.00202ms
  - message: {from: n1, to: n2, type: raft/raft.Append, k: 2} # step 14; sent in step 13
    latency: 1.00202ms
  - message: {from: n2, to: n1, type: raft/raft.AppendReply, k: 2} # step 17; sent in step 14
    latency: 1.00202ms
  - message: {from: c1, to: n2, type: sequential.Request, k: 1} # step 21; sent in step 20
    latency: 1.00404ms
  - message: {from: n2, to: c1, type: sequential.Reply, k: 1} # step 22; sent in step 21
    latency: 1.00202ms
workload:
  - {op: c1#1, put: {key: k1}, at: 290ms}
  - {op: c1#2, get: {key: k1}, at: 320ms}
expect: {verdict: violated, properties: {sequential: violated, read-your-writes: violated, causal: violated}, causes: ["read-your-writes: own write not read", "causal: causality broken", "sequential: causality broken"], near: {broken: 12, of: 100, distinct: true}, original: found.yaml, hash: c42bbeeb2bf23f08, build: merged.exe, plan: 4be6b71494e5c56d}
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
