version: 1
scenario: kv-sequential
params: {nodes: 3, clients: 1, keys: 3, ops: 300}
seed: 2
semantics: 6
min_chaos: 522.000001ms
calm: true
faults:
  - pause: {target: n3} # only keeps the node idle
    at: 190.602474ms
    for: 80.182005ms
  - pause: {target: n1} # only keeps the node idle
    at: 340.000001ms
    for: 182ms
overrides:
  - sync: {node: n1, file: raft/log, k: 1} # in step 1
    latency: 500µs
  - sync: {node: n1, file: directory, k: 1} # in step 1
    latency: 500µs
  - sync: {node: n2, file: raft/log, k: 1} # in step 3
    latency: 500µs
  - sync: {node: n2, file: directory, k: 1} # in step 3
    latency: 500µs
  - draw: {node: n3, kind: "raft/election timeout", k: 2} # in step 5
    value: 251.231681ms
  - sync: {node: n2, file: raft/log, k: 2} # in step 11
    latency: 500µs
  - message: {from: n1, to: n2, type: raft/raft.VoteRequest, k: 1} # step 3; sent in step 1
    latency: 1.00202ms
  - message: {from: n1, to: n3, type: raft/raft.VoteRequest, k: 1} # sent in step 1
    lost: true
  - message: {from: n2, to: n1, type: raft/raft.VoteReply, k: 1} # step 8; sent in step 3
    latency: 86.222081ms
  - message: {from: n3, to: n1, type: raft/raft.VoteRequest, k: 1} # sent in step 5
    lost: true
  - message: {from: n3, to: n2, type: raft/raft.VoteRequest, k: 1} # sent in step 5
    lost: true
  - message: {from: n1, to: n3, type: raft/raft.Append, k: 1} # sent in step 8; only keeps its receiver idle
    lost: true
  - message: {from: c1, to: n1, type: sequential.Request, k: 2} # sent in step 19
    lost: true
  - message: {from: c1, to: n2, type: sequential.Request, k: 1} # step 21; sent in step 20
    latency: 1ms
  - message: {from: n2, to: c1, type: sequential.Reply, k: 1} # step 22; sent in step 21
    latency: 1ms
workload:
  - {op: c1#1, put: {key: k1}, at: 290ms}
  - {op: c1#2, get: {key: k1}, at: 320ms}
expect: {verdict: violated, properties: {sequential: violated, read-your-writes: violated, causal: violated}, causes: ["read-your-writes: own write not read", "causal: causality broken", "sequential: causality broken"], near: {broken: 12, of: 100, distinct: true}, original: found.yaml, hash: e4ebdbd8acda2437, build: merged.exe, plan: 9a72d14051b728b5}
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
