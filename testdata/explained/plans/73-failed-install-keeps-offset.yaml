version: 1
scenario: raft-snapshot
params: {nodes: 3, clients: 3, keys: 3, ops: 3, reads: log, prevote: true, checkquorum: false, handover: 0s, batch: 1, window: 3, snapshots: 1, chunk: 3, trailing: 0, changes: single, every: 200ms, mix: all, pace: sparse, scale: 1, baddisk: true}
seed: 407
semantics: 6
min_chaos: 1.70814821s
calm: true
faults:
  - pause: {target: n3} # after step 18
    at: 348.118638ms
    for: 50ms
  - disk_full: {target: n1} # after step 20
    at: 398.618639ms
    for: 79.771609ms
  - pause: {target: n3} # after step 25
    at: 498.118638ms
    for: 209.029571ms
  - pause: {target: n2} # only keeps the node idle
    at: 759.362653ms
    for: 948.785557ms
overrides:
  - draw: {node: n1, kind: "raft/election timeout", k: 1} # at the start
    value: 260.524556ms
  - draw: {node: n3, kind: "raft/election timeout", k: 1} # at the start
    value: 192.118638ms
  - sync: {node: n3, file: raft/log, k: 1} # in step 3
    latency: 500µs
  - sync: {node: n3, file: directory, k: 1} # in step 3
    latency: 500µs
  - sync: {node: n2, file: raft/log, k: 1} # in step 5
    latency: 500µs
  - sync: {node: n2, file: directory, k: 1} # in step 5
    latency: 500µs
  - draw: {node: n2, kind: "raft/election timeout", k: 2} # in step 25
    value: 273.148096ms
  - message: {from: n3, to: n1, type: raft/raft.PreVoteRequest, k: 1} # sent in step 1
    lost: true
  - message: {from: n3, to: n2, type: raft/raft.PreVoteRequest, k: 1} # step 2; sent in step 1
    latency: 1ms
  - message: {from: n2, to: n3, type: raft/raft.PreVoteReply, k: 1} # step 3; sent in step 2
    latency: 1ms
  - message: {from: n3, to: n2, type: raft/raft.VoteRequest, k: 1} # step 5; sent in step 3
    latency: 1ms
  - message: {from: n2, to: n3, type: raft/raft.VoteReply, k: 1} # step 7; sent in step 5
    latency: 1ms
  - message: {from: n3, to: n1, type: raft/raft.Append, k: 1} # sent in step 7
    lost: true
  - message: {from: n3, to: n2, type: raft/raft.Append, k: 1} # sent in step 7
    lost: true
  - message: {from: n1, to: n3, type: raft/raft.VoteReply, k: 1} # sent in step 9
    lost: true
  - message: {from: n3, to: n1, type: raft/raft.Append, k: 2} # sent in step 11
    lost: true
  - message: {from: n3, to: n1, type: raft/raft.InstallSnapshot, k: 1} # step 24; sent in step 18
    latency: 180.271609ms
  - message: {from: n3, to: n2, type: raft/raft.Append, k: 3} # sent in step 18
    lost: true
  - message: {from: n3, to: n1, type: raft/raft.InstallSnapshot, k: 2} # sent in step 19
    lost: true
  - message: {from: n3, to: n2, type: raft/raft.Append, k: 4} # sent in step 19
    lost: true
  - message: {from: n3, to: n1, type: raft/raft.InstallSnapshot, k: 3} # sent in step 22
    lost: true
  - message: {from: n1, to: n2, type: raft/raft.PreVoteRequest, k: 1} # sent in step 23
    lost: true
  - message: {from: n1, to: n3, type: raft/raft.PreVoteRequest, k: 1} # sent in step 23
    lost: true
  - message: {from: n1, to: n3, type: raft/raft.InstallSnapshotReply, k: 1} # sent in step 24
    lost: true
  - message: {from: n2, to: n1, type: raft/raft.PreVoteRequest, k: 1} # sent in step 25
    lost: true
  - message: {from: n2, to: n3, type: raft/raft.PreVoteRequest, k: 1} # sent in step 25
    lost: true
  - message: {from: n1, to: n2, type: raft/raft.PreVoteRequest, k: 2} # sent in step 26; only keeps its receiver idle
    lost: true
  - message: {from: n1, to: n3, type: raft/raft.PreVoteRequest, k: 2} # sent in step 26
    lost: true
  - message: {from: n3, to: n1, type: raft/raft.InstallSnapshot, k: 4} # sent in step 27
    lost: true
  - message: {from: n3, to: n1, type: raft/raft.InstallSnapshot, k: 24} # step 92; sent in step 91
    latency: 1ms
workload: {c1: 0, c2: 0, c3: 0} # each of these clients is ended after so many operations
expect: {verdict: violated, properties: {raft.replicas-catch-up: violated}, causes: ["raft.replicas-catch-up: … does not catch up with its leader …"], near: {broken: 3, of: 100, distinct: true}, original: found.yaml, hash: 5dbb5b664f4b0ee0, build: merged.exe, plan: ae4286b180a5eae1}
unpinned: # another run with this failure, for regression tests and simctl fixed
  params: {nodes: 2, clients: 1, keys: 3, ops: 3, reads: log, prevote: false, checkquorum: false, handover: 0s, batch: 1, window: 3, snapshots: 1, chunk: 3, trailing: 0, changes: single, every: 200ms, mix: all, pace: sparse, scale: 1, baddisk: true}
  seed: 23
  calm: true
  faults:
    - crash: {target: n1, model: keep-all}
      at: 1.26s
      for: 250ms
    - disk_full: {target: n1}
      at: 1.51s
      for: 20ms
  workload:
    - {op: c1#1, get: {key: k1}, at: 3.34s}
