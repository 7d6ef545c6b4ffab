version: 1
scenario: raft
params: {nodes: 3, clients: 3, keys: 1, ops: 200, partial: false, reads: index, prevote: true, checkquorum: false, handover: 0s, batch: 1, window: 0, snapshots: 0, chunk: 32, trailing: 0, changes: single, every: 30ms, mix: all, pace: steady, scale: 1}
seed: 12418
semantics: 6
min_chaos: 391.132101ms
calm: true
faults: []
overrides:
  - draw: {node: n1, kind: "raft/election timeout", k: 1} # at the start
    value: 222.741603ms
  - draw: {node: n2, kind: "raft/election timeout", k: 1} # at the start
    value: 284.648644ms
  - draw: {node: n3, kind: "raft/election timeout", k: 1} # at the start
    value: 153.890496ms
  - draw: {node: n3, kind: "raft/election timeout", k: 3} # in step 4
    value: 260.61768ms
  - sync: {node: n3, file: raft/log, k: 1} # in step 4
    latency: 500µs
  - sync: {node: n3, file: directory, k: 1} # in step 4
    latency: 500µs
  - message: {from: c2, to: n3, type: kv.Request, k: 1} # sent in step 1
    lost: true
  - message: {from: n3, to: n1, type: raft/raft.PreVoteRequest, k: 1} # step 3; sent in step 2
    latency: 1ms
  - message: {from: n3, to: n2, type: raft/raft.PreVoteRequest, k: 1} # sent in step 2
    lost: true
  - message: {from: n1, to: n3, type: raft/raft.PreVoteReply, k: 1} # step 4; sent in step 3
    latency: 1ms
  - message: {from: n3, to: n1, type: raft/raft.VoteRequest, k: 1} # step 6; sent in step 4
    latency: 1ms
  - message: {from: n1, to: n3, type: raft/raft.VoteReply, k: 1} # sent in step 6
    lost: true
  - message: {from: n2, to: n3, type: raft/raft.VoteReply, k: 1} # step 20; sent in step 8
    latency: 224.741603ms
  - message: {from: c2, to: n1, type: kv.Request, k: 1} # step 18; sent in step 10
    latency: 51.1321ms
  - message: {from: n1, to: n2, type: raft/raft.PreVoteRequest, k: 1} # step 12; sent in step 11
    latency: 1ms
  - message: {from: n1, to: n3, type: raft/raft.PreVoteRequest, k: 1} # sent in step 11
    lost: true
  - message: {from: n2, to: n1, type: raft/raft.PreVoteReply, k: 1} # step 13; sent in step 12
    latency: 1ms
  - message: {from: n1, to: n2, type: raft/raft.VoteRequest, k: 1} # step 15; sent in step 13
    latency: 1ms
  - message: {from: n1, to: n3, type: raft/raft.VoteRequest, k: 1} # sent in step 13
    lost: true
  - message: {from: n2, to: n1, type: raft/raft.VoteReply, k: 1} # step 17; sent in step 15
    latency: 1ms
  - message: {from: n3, to: n1, type: raft/raft.Append, k: 1} # sent in step 20
    lost: true
  - message: {from: n3, to: n2, type: raft/raft.Append, k: 1} # sent in step 20
    lost: true
  - message: {from: n1, to: n3, type: raft/raft.Append, k: 1} # sent in step 17
    lost: true
  - message: {from: n1, to: n3, type: raft/raft.Append, k: 2} # step 27; sent in step 26
    latency: 1ms
workload:
  - {op: c2#1, get: {key: k1}, at: 37ms}
expect: {verdict: violated, properties: {raft.state-machine-safety: violated}, causes: ["raft.state-machine-safety: … have committed different entries at index … (of terms …)"], near: {broken: 2, of: 100, distinct: true}, futures: {broken: 10, of: 1477, distinct: true}, original: found.yaml, hash: 7c1c25c8826aa06c, build: merged.exe, plan: dbfdfad7fca0aed5}
unpinned: # another run with this failure, for regression tests and simctl fixed
  params: {nodes: 3, clients: 3, keys: 1, ops: 200, partial: false, reads: index, prevote: true, checkquorum: false, handover: 0s, batch: 1, window: 0, snapshots: 0, chunk: 32, trailing: 0, changes: single, every: 30ms, mix: all, pace: steady, scale: 1}
  seed: 12418
  faults:
    - partition: {groups: [[n1], [n2]]}
      at: 193ms
      for: 311ms
  workload:
    - {op: c2#1, get: {key: k1}, at: 37ms}
