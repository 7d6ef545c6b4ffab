version: 1
scenario: raft
params: {nodes: 5, clients: 2, keys: 1, ops: 200, partial: true, reads: index, prevote: false, checkquorum: false, handover: 0s, batch: 1, window: 10, snapshots: 0, chunk: 65536, trailing: 0, changes: any, every: 30ms, mix: appends, pace: sparse, scale: 1}
seed: 1
semantics: 6
min_chaos: 391.172702ms
calm: true
faults:
  - pause: {target: n4} # only keeps the node idle
    at: 178.616854ms
    for: 212.555848ms
  - pause: {target: n1} # only keeps the node idle
    at: 249.259314ms
    for: 141.913388ms
overrides:
  - draw: {node: n1, kind: "raft/election timeout", k: 1} # at the start
    value: 155.255274ms
  - draw: {node: n2, kind: "raft/election timeout", k: 1} # at the start
    value: 162.399247ms
  - sync: {node: n1, file: raft/log, k: 1} # in step 1
    latency: 500µs
  - sync: {node: n1, file: directory, k: 1} # in step 1
    latency: 500µs
  - sync: {node: n2, file: raft/log, k: 1} # in step 3
    latency: 500µs
  - sync: {node: n2, file: directory, k: 1} # in step 3
    latency: 500µs
  - sync: {node: n2, file: raft/log, k: 5} # in step 26
    latency: 500µs
  - sync: {node: n5, file: raft/log, k: 1} # in step 28
    latency: 500µs
  - sync: {node: n5, file: directory, k: 1} # in step 28
    latency: 500µs
  - sync: {node: n3, file: raft/log, k: 3} # in step 31
    latency: 500µs
  - sync: {node: n3, file: raft/log, k: 4} # in step 35
    latency: 500µs
  - message: {from: n1, to: n2, type: raft/raft.VoteRequest, k: 1} # step 3; sent in step 1
    latency: 1.00202ms
  - message: {from: n1, to: n3, type: raft/raft.VoteRequest, k: 1} # sent in step 1
    lost: true
  - message: {from: n2, to: n1, type: raft/raft.VoteReply, k: 1} # step 5; sent in step 3
    latency: 1.00202ms
  - message: {from: n3, to: n1, type: raft/raft.AppendReply, k: 1} # sent in step 8
    lost: true
  - message: {from: n1, to: n5, type: raft/raft.Append, k: 1} # sent in step 12
    lost: true
  - message: {from: n1, to: n2, type: raft/raft.Append, k: 3} # sent in step 20
    lost: true
  - message: {from: n1, to: n3, type: raft/raft.Append, k: 3} # sent in step 20
    lost: true
  - message: {from: n1, to: n5, type: raft/raft.Append, k: 2} # sent in step 20
    lost: true
  - message: {from: n1, to: n2, type: raft/raft.Append, k: 4} # step 22; sent in step 21
    latency: 1.00202ms
  - message: {from: n1, to: n3, type: raft/raft.Append, k: 4} # sent in step 21
    lost: true
  - message: {from: n1, to: n5, type: raft/raft.Append, k: 3} # sent in step 21
    lost: true
  - message: {from: n2, to: n1, type: raft/raft.AppendReply, k: 3} # sent in step 22
    lost: true
  - message: {from: n2, to: n3, type: raft/raft.VoteRequest, k: 1} # sent in step 26
    lost: true
  - message: {from: n2, to: n5, type: raft/raft.VoteRequest, k: 1} # step 28; sent in step 26
    latency: 1.00202ms
  - message: {from: n5, to: n2, type: raft/raft.VoteReply, k: 1} # step 30; sent in step 28
    latency: 1.00202ms
  - message: {from: n2, to: n3, type: raft/raft.Append, k: 1} # step 31; sent in step 30
    latency: 1.00202ms
  - message: {from: n3, to: n2, type: raft/raft.AppendReply, k: 1} # step 34; sent in step 31
    latency: 1.00202ms
  - message: {from: n2, to: n3, type: raft/raft.Append, k: 2} # step 35; sent in step 34
    latency: 1.00202ms
  - message: {from: n3, to: n2, type: raft/raft.AppendReply, k: 2} # step 37; sent in step 35
    latency: 1.00202ms
workload: {c1: 0, c2: 0} # each of these clients is ended after so many operations
expect: {verdict: violated, properties: {raft.commits-own-term: violated}, causes: ["raft.commits-own-term: …, leader of term …, advanced its commit index to entry …, which is from term …"], near: {broken: 3, of: 100, distinct: true}, original: found.yaml, hash: 20a3e81a282b66f5, build: merged.exe, plan: 98cfda11366cfb9d}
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
