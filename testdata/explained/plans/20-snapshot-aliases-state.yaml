version: 1
scenario: raft-snapshot
params: {nodes: 4, clients: 3, keys: 4, ops: 100, reads: log, prevote: false, checkquorum: false, handover: 0s, batch: 63, window: 0, snapshots: 5, chunk: 64, trailing: 0, changes: none, every: 200ms, mix: all, pace: steady, scale: 1, baddisk: false}
seed: 27360
semantics: 6
min_chaos: 529.524241ms
calm: true
faults:
  - pause: {target: n1} # only keeps the node idle
    at: 202.133022ms
    for: 102.090361ms
overrides:
  - draw: {node: n1, kind: "raft/election timeout", k: 1} # at the start
    value: 202.133022ms
  - draw: {node: n4, kind: "raft/election timeout", k: 1} # at the start
    value: 223.921504ms
  - sync: {node: n4, file: raft/log, k: 1} # in step 8
    latency: 500µs
  - sync: {node: n4, file: directory, k: 1} # in step 8
    latency: 500µs
  - sync: {node: n3, file: raft/log, k: 1} # in step 10
    latency: 500µs
  - sync: {node: n3, file: directory, k: 1} # in step 10
    latency: 500µs
  - sync: {node: n4, file: raft/log, k: 4} # in step 28
    latency: 500µs
  - sync: {node: n3, file: raft/log, k: 3} # in step 47
    latency: 500µs
  - sync: {node: n4, file: raft/log.next, k: 1} # in step 63
    latency: 500µs
  - sync: {node: n4, file: directory, k: 2} # in step 64
    latency: 500µs
  - message: {from: c1, to: n2, type: kv.Request, k: 1} # step 2; sent in step 1
    latency: 1.00202ms
  - message: {from: n2, to: c1, type: kv.Reply, k: 1} # step 3; sent in step 2
    latency: 1.00202ms
  - message: {from: c1, to: n3, type: kv.Request, k: 1} # sent in step 4
    lost: true
  - message: {from: n4, to: n1, type: raft/raft.VoteRequest, k: 1} # sent in step 8
    lost: true
  - message: {from: n4, to: n3, type: raft/raft.VoteRequest, k: 1} # step 10; sent in step 8
    latency: 1.00202ms
  - message: {from: n3, to: n4, type: raft/raft.VoteReply, k: 1} # step 19; sent in step 10
    latency: 101.098696ms
  - message: {from: c2, to: n4, type: kv.Request, k: 1} # step 21; sent in step 15
    latency: 96.52222ms
  - message: {from: c3, to: n4, type: kv.Request, k: 1} # step 30; sent in step 16
    latency: 105.51414ms
  - message: {from: n1, to: n2, type: raft/raft.VoteRequest, k: 1} # sent in step 17
    lost: true
  - message: {from: n1, to: n3, type: raft/raft.VoteRequest, k: 1} # sent in step 17
    lost: true
  - message: {from: n1, to: n4, type: raft/raft.VoteRequest, k: 1} # sent in step 17
    lost: true
  - message: {from: n4, to: n1, type: raft/raft.Append, k: 1} # sent in step 19
    lost: true
  - message: {from: n4, to: n2, type: raft/raft.Append, k: 1} # sent in step 19
    lost: true
  - message: {from: n4, to: n3, type: raft/raft.Append, k: 1} # sent in step 19
    lost: true
  - message: {from: c1, to: n4, type: kv.Request, k: 1} # step 26; sent in step 25
    latency: 1.00202ms
  - message: {from: n4, to: c1, type: kv.Reply, k: 1} # step 27; sent in step 26
    latency: 1.00202ms
  - message: {from: c1, to: n4, type: kv.Request, k: 2} # step 28; sent in step 27
    latency: 1.00202ms
  - message: {from: n4, to: c3, type: kv.Reply, k: 1} # step 31; sent in step 30
    latency: 1.00202ms
  - message: {from: c3, to: n4, type: kv.Request, k: 2} # step 32; sent in step 31
    latency: 1.00202ms
  - message: {from: n4, to: n1, type: raft/raft.Append, k: 2} # sent in step 33
    lost: true
  - message: {from: n4, to: c1, type: kv.Reply, k: 2} # sent in step 40; only keeps its receiver idle
    lost: true
  - message: {from: n4, to: n1, type: raft/raft.Append, k: 3} # sent in step 43
    lost: true
  - message: {from: n4, to: n2, type: raft/raft.Append, k: 3} # sent in step 43
    lost: true
  - message: {from: n4, to: n3, type: raft/raft.Append, k: 3} # sent in step 43
    lost: true
  - message: {from: c2, to: n4, type: kv.Request, k: 3} # step 45; sent in step 44
    latency: 1ms
  - message: {from: n4, to: n2, type: raft/raft.Append, k: 4} # sent in step 45
    lost: true
  - message: {from: n3, to: n4, type: raft/raft.AppendReply, k: 2} # step 57; sent in step 47
    latency: 70.000001ms
  - message: {from: n4, to: n1, type: raft/raft.Append, k: 4} # sent in step 49
    lost: true
  - message: {from: n4, to: n3, type: raft/raft.Append, k: 5} # sent in step 49
    lost: true
  - message: {from: c3, to: n4, type: kv.Request, k: 3} # step 54; sent in step 53
    latency: 1ms
  - message: {from: n4, to: c2, type: kv.Reply, k: 3} # sent in step 57; only keeps its receiver idle
    lost: true
  - message: {from: n4, to: n3, type: raft/raft.Append, k: 6} # step 60; sent in step 57
    latency: 7.030299ms
  - message: {from: n3, to: n4, type: raft/raft.AppendReply, k: 3} # step 62; sent in step 60
    latency: 1.00202ms
  - message: {from: n4, to: c3, type: kv.Reply, k: 3} # sent in step 62; only keeps its receiver idle
    lost: true
  - message: {from: n4, to: n1, type: raft/raft.InstallSnapshot, k: 1} # step 67; sent in step 66
    latency: 1.00202ms
workload:
  - {op: c1#1, put: {key: k3}, at: 50ms}
  - {op: c2#1, put: {key: k4}, at: 210ms}
  - {op: c3#1, get: {key: k3}, at: 270ms}
  - {op: c2#2, get: {key: k1}, at: 440ms}
  - {op: c3#2, put: {key: k1}, at: 510ms}
expect: {verdict: violated, properties: {raft.state-machine-safety: violated}, causes: ["raft.state-machine-safety: … diverge after applying the same entries"], near: {broken: 9, of: 100, distinct: true}, original: found.yaml, hash: cb6a0af25d54c7f3, build: merged.exe, plan: 8f680da939152bdd}
unpinned: # another run with this failure, for regression tests and simctl fixed
  params: {nodes: 4, clients: 3, keys: 4, ops: 100, reads: log, prevote: false, checkquorum: false, handover: 0s, batch: 63, window: 0, snapshots: 5, chunk: 64, trailing: 0, changes: none, every: 200ms, mix: all, pace: steady, scale: 1, baddisk: false}
  seed: 27360
  calm: true
  faults:
    - sync_fail: {ppm: 173698, target: any}
      at: 0s
      for: 720ms
    - clock_freeze: {target: leader}
      at: 270ms
      for: 450ms
  workload:
    - {op: c1#1, put: {key: k3}, at: 50ms}
    - {op: c2#1, put: {key: k4}, at: 210ms}
    - {op: c3#1, get: {key: k3}, at: 270ms}
    - {op: c2#2, get: {key: k1}, at: 440ms}
    - {op: c3#2, put: {key: k1}, at: 510ms}
