version: 1
scenario: raft
params: {nodes: 5, clients: 3, keys: 4, ops: 200, partial: false, reads: log, prevote: false, checkquorum: false, handover: 0s, batch: 64, window: 0, snapshots: 0, chunk: 65536, trailing: -1, changes: none, every: 200ms, mix: all, pace: steady, scale: 1}
seed: 14
semantics: 5
min_chaos: 310.510101ms
calm: true
faults: []
overrides:
  - sync: {node: n4, file: raft/log, k: 3} # in step 22
    latency: 500µs
  - message: {from: n2, to: n1, type: raft/raft.VoteRequest, k: 1} # sent in step 1
    lost: true
  - message: {from: n2, to: n4, type: raft/raft.VoteRequest, k: 1} # sent in step 1
    lost: true
  - message: {from: n4, to: n1, type: raft/raft.VoteRequest, k: 1} # sent in step 10
    lost: true
  - message: {from: n4, to: n2, type: raft/raft.VoteRequest, k: 1} # sent in step 10
    lost: true
  - message: {from: n4, to: n3, type: raft/raft.VoteRequest, k: 1} # sent in step 10; only keeps its receiver idle
    lost: true
  - message: {from: n4, to: n5, type: raft/raft.VoteRequest, k: 1} # sent in step 10; only keeps its receiver idle
    lost: true
  - message: {from: n3, to: n2, type: raft/raft.VoteReply, k: 1} # step 11; sent in step 3
    latency: 104.006059ms
  - message: {from: n2, to: n1, type: raft/raft.Append, k: 1} # sent in step 11
    lost: true
  - message: {from: n2, to: n3, type: raft/raft.Append, k: 1} # sent in step 11; only keeps its receiver idle
    lost: true
  - message: {from: n2, to: n4, type: raft/raft.Append, k: 1} # step 22; sent in step 11
    latency: 52.00404ms
  - message: {from: n2, to: n5, type: raft/raft.Append, k: 1} # sent in step 11; only keeps its receiver idle
    lost: true
  - message: {from: n1, to: n2, type: raft/raft.VoteRequest, k: 1} # sent in step 8
    lost: true
  - message: {from: n1, to: n3, type: raft/raft.VoteRequest, k: 1} # sent in step 8; only keeps its receiver idle
    lost: true
  - message: {from: n1, to: n4, type: raft/raft.VoteRequest, k: 1} # sent in step 8
    lost: true
  - message: {from: n1, to: n5, type: raft/raft.VoteRequest, k: 1} # sent in step 8; only keeps its receiver idle
    lost: true
  - message: {from: c1, to: n2, type: kv.Request, k: 1} # step 15; sent in step 14
    latency: 1.00202ms
  - message: {from: c3, to: n4, type: kv.Request, k: 1} # not within the steps
    lost: true
  - message: {from: n2, to: c1, type: kv.Reply, k: 1} # step 16; sent in step 15
    latency: 1.00202ms
  - message: {from: c1, to: n2, type: kv.Request, k: 2} # step 17; sent in step 16
    latency: 1.00202ms
  - message: {from: n2, to: n1, type: raft/raft.Append, k: 2} # step 21; sent in step 19
    latency: 1.002021ms
  - message: {from: n2, to: n4, type: raft/raft.Append, k: 2} # step 20; sent in step 19
    latency: 1.00202ms
  - message: {from: n4, to: n2, type: raft/raft.AppendReply, k: 1} # step 26; sent in step 20
    latency: 1.00202ms
  - message: {from: n1, to: n2, type: raft/raft.AppendReply, k: 1} # step 27; sent in step 21
    latency: 1.502019ms
workload:
  - {op: c1#2, get: {key: k1}, at: 304ms}
expect: {verdict: violated, properties: {raft.commit-on-disk: violated, raft.match-is-true: violated}, causes: ["raft.match-is-true: … counts entries that … has not persisted", "raft.commit-on-disk: … committed entry … of term …, which is on … of … disks"], near: {broken: 0, of: 100, distinct: true}, futures: {broken: 9, of: 2065, distinct: true}, original: found.yaml, hash: 8f366c0038e9b043, build: merged.exe, plan: 67a063dc175206da}
unpinned: # another run with this failure, for regression tests and simctl fixed
  params: {nodes: 5, clients: 3, keys: 4, ops: 200, partial: false, reads: log, prevote: false, checkquorum: false, handover: 0s, batch: 64, window: 0, snapshots: 0, chunk: 65536, trailing: -1, changes: none, every: 200ms, mix: all, pace: steady, scale: 1}
  seed: 14
  faults: []
  workload:
    - {op: c1#2, get: {key: k1}, at: 304ms}
    - {op: c3#2, put: {key: k4}, at: 304ms}
