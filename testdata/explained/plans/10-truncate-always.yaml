version: 1
scenario: raft
params: {nodes: 5, clients: 3, keys: 4, ops: 200, partial: false, reads: log, prevote: false, checkquorum: false, handover: 0s, batch: 64, window: 0, snapshots: 0, chunk: 65536, trailing: -1, changes: none, every: 200ms, mix: all, pace: steady, scale: 1}
seed: 14
semantics: 6
min_chaos: 310.014141ms
calm: true
faults:
  - pause: {target: n2} # only keeps the node idle
    at: 262.946949ms
    for: 47.067192ms
overrides:
  - draw: {node: n2, kind: "raft/election timeout", k: 1} # at the start
    value: 262.946949ms
  - draw: {node: n4, kind: "raft/election timeout", k: 1} # at the start
    value: 192.0669ms
  - sync: {node: n4, file: raft/log, k: 1} # in step 1
    latency: 500µs
  - sync: {node: n4, file: directory, k: 1} # in step 1
    latency: 500µs
  - sync: {node: n5, file: raft/log, k: 1} # in step 3
    latency: 500µs
  - sync: {node: n5, file: directory, k: 1} # in step 3
    latency: 500µs
  - sync: {node: n4, file: raft/log, k: 3} # in step 15
    latency: 500µs
  - sync: {node: n3, file: raft/log, k: 2} # in step 18
    latency: 500µs
  - sync: {node: n5, file: raft/log, k: 2} # in step 19
    latency: 500µs
  - sync: {node: n3, file: raft/log, k: 3} # in step 22
    latency: 500µs
  - message: {from: n4, to: n2, type: raft/raft.VoteRequest, k: 1} # sent in step 1; only keeps its receiver idle
    lost: true
  - message: {from: n4, to: n3, type: raft/raft.VoteRequest, k: 1} # sent in step 1
    lost: true
  - message: {from: n4, to: n5, type: raft/raft.VoteRequest, k: 1} # step 3; sent in step 1
    latency: 1.002021ms
  - message: {from: n5, to: n4, type: raft/raft.VoteReply, k: 1} # step 10; sent in step 3
    latency: 61.939159ms
  - message: {from: n3, to: n1, type: raft/raft.VoteRequest, k: 1} # sent in step 8; only keeps its receiver idle
    lost: true
  - message: {from: n3, to: n2, type: raft/raft.VoteRequest, k: 1} # sent in step 8; only keeps its receiver idle
    lost: true
  - message: {from: n3, to: n4, type: raft/raft.VoteRequest, k: 1} # sent in step 8
    lost: true
  - message: {from: n3, to: n5, type: raft/raft.VoteRequest, k: 1} # sent in step 8
    lost: true
  - message: {from: n4, to: n1, type: raft/raft.Append, k: 1} # sent in step 10; only keeps its receiver idle
    lost: true
  - message: {from: n4, to: n2, type: raft/raft.Append, k: 1} # sent in step 10; only keeps its receiver idle
    lost: true
  - message: {from: n4, to: n3, type: raft/raft.Append, k: 1} # step 22; sent in step 10
    latency: 52.00606ms
  - message: {from: n4, to: n5, type: raft/raft.Append, k: 1} # sent in step 10
    lost: true
  - message: {from: c3, to: n4, type: kv.Request, k: 1} # step 13; sent in step 12
    latency: 1.00202ms
  - message: {from: n4, to: c3, type: kv.Reply, k: 1} # step 14; sent in step 13
    latency: 1.00202ms
  - message: {from: c3, to: n4, type: kv.Request, k: 2} # step 15; sent in step 14
    latency: 1.00202ms
  - message: {from: n4, to: n3, type: raft/raft.Append, k: 2} # step 18; sent in step 16
    latency: 1.00404ms
  - message: {from: n4, to: n5, type: raft/raft.Append, k: 2} # step 19; sent in step 16
    latency: 1.004041ms
  - message: {from: n3, to: n4, type: raft/raft.AppendReply, k: 1} # step 25; sent in step 18
    latency: 1.00404ms
  - message: {from: n5, to: n4, type: raft/raft.AppendReply, k: 1} # step 24; sent in step 19
    latency: 1.002019ms
workload:
  - {op: c3#2, put: {key: k4}, at: 304ms}
expect: {verdict: violated, properties: {raft.commit-on-disk: violated, raft.match-is-true: violated}, causes: ["raft.commit-on-disk: … committed entry … of term …, which is on … of … disks", "raft.match-is-true: … counts entries that … has not persisted"], near: {broken: 0, of: 100, distinct: true}, futures: {broken: 9, of: 2065, distinct: true}, original: found.yaml, hash: 534eed07014031a6, build: merged.exe, plan: 6b3142ae032f20b6}
unpinned: # another run with this failure, for regression tests and simctl fixed
  params: {nodes: 5, clients: 3, keys: 4, ops: 200, partial: false, reads: log, prevote: false, checkquorum: false, handover: 0s, batch: 64, window: 0, snapshots: 0, chunk: 65536, trailing: -1, changes: none, every: 200ms, mix: all, pace: steady, scale: 1}
  seed: 14
  faults: []
  workload:
    - {op: c1#2, get: {key: k1}, at: 304ms}
    - {op: c3#2, put: {key: k4}, at: 304ms}
