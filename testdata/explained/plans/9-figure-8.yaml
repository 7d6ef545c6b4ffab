version: 1
scenario: raft
params: {nodes: 5, clients: 2, keys: 1, ops: 200, partial: true, reads: index, prevote: false, checkquorum: false, handover: 0s, batch: 1, window: 10, snapshots: 0, chunk: 65536, trailing: 0, changes: any, every: 30ms, mix: appends, pace: sparse, scale: 1}
seed: 1
semantics: 6
min_chaos: 341.137248ms
calm: true
faults:
  - pause: {target: n4} # only keeps the node idle
    at: 157.198241ms
    for: 183.939007ms
overrides:
  - draw: {node: n1, kind: "raft/election timeout", k: 1} # at the start
    value: 161.713333ms
  - draw: {node: n2, kind: "raft/election timeout", k: 1} # at the start
    value: 166.923914ms
  - sync: {node: n1, file: raft/log, k: 1} # in step 1
    latency: 500µs
  - sync: {node: n1, file: directory, k: 1} # in step 1
    latency: 500µs
  - sync: {node: n2, file: raft/log, k: 1} # in step 3
    latency: 500µs
  - sync: {node: n2, file: directory, k: 1} # in step 3
    latency: 500µs
  - sync: {node: n2, file: raft/log, k: 3} # in step 20
    latency: 500µs
  - sync: {node: n3, file: raft/log, k: 2} # in step 22
    latency: 500µs
  - sync: {node: n3, file: raft/log, k: 3} # in step 28
    latency: 500µs
  - message: {from: n3, to: n1, type: raft/raft.VoteRequest, k: 1} # sent in step 15
    lost: true
  - message: {from: n3, to: n2, type: raft/raft.VoteRequest, k: 1} # sent in step 15
    lost: true
  - message: {from: n1, to: n2, type: raft/raft.VoteRequest, k: 1} # step 3; sent in step 1
    latency: 1ms
  - message: {from: n1, to: n3, type: raft/raft.VoteRequest, k: 1} # sent in step 1
    lost: true
  - message: {from: n2, to: n1, type: raft/raft.VoteReply, k: 1} # step 5; sent in step 3
    latency: 1ms
  - message: {from: n1, to: n2, type: raft/raft.Append, k: 1} # step 6; sent in step 5
    latency: 1ms
  - message: {from: n1, to: n3, type: raft/raft.Append, k: 1} # sent in step 5
    lost: true
  - message: {from: n2, to: n1, type: raft/raft.AppendReply, k: 1} # sent in step 6
    lost: true
  - message: {from: n1, to: n2, type: raft/raft.Append, k: 2} # sent in step 10
    lost: true
  - message: {from: n1, to: n3, type: raft/raft.Append, k: 2} # sent in step 10
    lost: true
  - message: {from: n1, to: n2, type: raft/raft.Append, k: 3} # sent in step 13
    lost: true
  - message: {from: n1, to: n3, type: raft/raft.Append, k: 3} # sent in step 13
    lost: true
  - message: {from: n1, to: n2, type: raft/raft.Append, k: 4} # sent in step 18
    lost: true
  - message: {from: n1, to: n3, type: raft/raft.Append, k: 4} # sent in step 18
    lost: true
  - message: {from: n2, to: n1, type: raft/raft.VoteRequest, k: 1} # sent in step 20; only keeps its receiver idle
    lost: true
  - message: {from: n2, to: n3, type: raft/raft.VoteRequest, k: 1} # step 22; sent in step 20
    latency: 1ms
  - message: {from: n3, to: n2, type: raft/raft.VoteReply, k: 1} # step 24; sent in step 22
    latency: 1ms
  - message: {from: n2, to: n3, type: raft/raft.Append, k: 1} # step 25; sent in step 24
    latency: 1ms
  - message: {from: n3, to: n2, type: raft/raft.AppendReply, k: 1} # step 27; sent in step 25
    latency: 1ms
  - message: {from: n2, to: n3, type: raft/raft.Append, k: 2} # step 28; sent in step 27
    latency: 1ms
  - message: {from: n3, to: n2, type: raft/raft.AppendReply, k: 2} # step 30; sent in step 28
    latency: 1ms
workload: {c1: 0, c2: 0} # each of these clients is ended after so many operations
expect: {verdict: violated, properties: {raft.commits-own-term: violated}, causes: ["raft.commits-own-term: …, leader of term …, advanced its commit index to entry …, which is from term …"], near: {broken: 3, of: 100, distinct: true}, original: found.yaml, hash: 7af397d2f200c5f1, build: merged.exe, plan: 8c2b85d53f71fec6}
unpinned: # another run with this failure, for regression tests and simctl fixed
  params: {nodes: 5, clients: 2, keys: 1, ops: 200, partial: true, reads: index, prevote: false, checkquorum: false, handover: 0s, batch: 1, window: 0, snapshots: 0, chunk: 65536, trailing: 0, changes: any, every: 30ms, mix: appends, pace: sparse, scale: 1}
  seed: 21358
  calm: true
  faults:
    - isolate: {target: [n2, n3]}
      at: 170ms
      for: 50ms
  workload:
    - {op: c1#1, append: {key: k1}, at: 20ms}
    - {op: c2#1, append: {key: k1}, at: 100ms}
