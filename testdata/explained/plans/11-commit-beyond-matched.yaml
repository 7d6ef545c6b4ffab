version: 1
scenario: raft
params: {nodes: 3, clients: 3, keys: 1, ops: 200, partial: false, reads: index, prevote: true, checkquorum: false, handover: 0s, batch: 1, window: 0, snapshots: 0, chunk: 32, trailing: 0, changes: single, every: 30ms, mix: all, pace: steady, scale: 1}
seed: 12418
semantics: 5
min_chaos: 314.500002ms
calm: true
faults: []
overrides:
  - draw: {node: n1, kind: "raft/election timeout", k: 1} # at the start
    value: 150ms
  - draw: {node: n2, kind: "raft/election timeout", k: 1} # at the start
    value: 150ms
  - draw: {node: n1, kind: "raft/election timeout", k: 2} # in step 2
    value: 150ms
  - sync: {node: n2, file: raft/log, k: 1} # in step 5
    latency: 500µs
  - sync: {node: n2, file: directory, k: 1} # in step 5
    latency: 500µs
  - sync: {node: n1, file: raft/log, k: 2} # in step 13
    latency: 500µs
  - message: {from: c2, to: n3, type: kv.Request, k: 1} # step 19; sent in step 1
    latency: 274.500001ms
  - message: {from: n2, to: n1, type: raft/raft.PreVoteRequest, k: 1} # step 4; sent in step 3
    latency: 1ms
  - message: {from: n2, to: n3, type: raft/raft.PreVoteRequest, k: 1} # sent in step 3
    lost: true
  - message: {from: n1, to: n2, type: raft/raft.PreVoteRequest, k: 1} # sent in step 2
    lost: true
  - message: {from: n1, to: n3, type: raft/raft.PreVoteRequest, k: 1} # sent in step 2
    lost: true
  - message: {from: n1, to: n2, type: raft/raft.PreVoteReply, k: 1} # step 5; sent in step 4
    latency: 1ms
  - message: {from: n2, to: n1, type: raft/raft.VoteRequest, k: 1} # step 7; sent in step 5
    latency: 1ms
  - message: {from: n1, to: n2, type: raft/raft.VoteReply, k: 1} # sent in step 7
    lost: true
  - message: {from: n3, to: n2, type: raft/raft.VoteReply, k: 1} # step 22; sent in step 9
    latency: 154ms
  - message: {from: n1, to: n2, type: raft/raft.PreVoteRequest, k: 2} # step 12; sent in step 11
    latency: 1ms
  - message: {from: n1, to: n3, type: raft/raft.PreVoteRequest, k: 2} # sent in step 11
    lost: true
  - message: {from: n2, to: n1, type: raft/raft.PreVoteReply, k: 1} # step 13; sent in step 12
    latency: 1ms
  - message: {from: n1, to: n2, type: raft/raft.VoteRequest, k: 1} # sent in step 13
    lost: true
  - message: {from: n1, to: n3, type: raft/raft.VoteRequest, k: 1} # step 15; sent in step 13
    latency: 1ms
  - message: {from: n3, to: n1, type: raft/raft.VoteReply, k: 1} # step 17; sent in step 15
    latency: 1ms
  - message: {from: n1, to: n2, type: raft/raft.Append, k: 1} # sent in step 17
    lost: true
  - message: {from: n1, to: n3, type: raft/raft.Append, k: 1} # step 18; sent in step 17
    latency: 1ms
  - message: {from: n2, to: n1, type: raft/raft.Append, k: 1} # sent in step 22
    lost: true
  - message: {from: n2, to: n3, type: raft/raft.Append, k: 1} # sent in step 22; only keeps its receiver idle
    lost: true
workload:
  - {op: c2#1, get: {key: k1}, at: 37ms}
expect: {verdict: violated, properties: {raft.state-machine-safety: violated}, causes: ["raft.state-machine-safety: … have committed different entries at index … (of terms …)"], near: {broken: 2, of: 100, distinct: true}, futures: {broken: 10, of: 1477, distinct: true}, original: found.yaml, hash: 4c39572b6041b655, build: merged.exe, plan: 82fb695c322287e3}
unpinned: # another run with this failure, for regression tests and simctl fixed
  params: {nodes: 3, clients: 3, keys: 1, ops: 200, partial: false, reads: index, prevote: true, checkquorum: false, handover: 0s, batch: 1, window: 0, snapshots: 0, chunk: 32, trailing: 0, changes: single, every: 30ms, mix: all, pace: steady, scale: 1}
  seed: 12418
  faults:
    - partition: {groups: [[n1], [n2]]}
      at: 193ms
      for: 311ms
  workload:
    - {op: c2#1, get: {key: k1}, at: 37ms}
