version: 1
scenario: raft-snapshot
params: {nodes: 4, clients: 3, keys: 4, ops: 100, reads: log, prevote: false, checkquorum: false, handover: 0s, batch: 63, window: 0, snapshots: 5, chunk: 64, trailing: 0, changes: none, every: 200ms, mix: all, pace: steady, scale: 1, baddisk: false}
seed: 27360
semantics: 6
min_chaos: 533.536361ms
calm: true
faults:
  - pause: {target: n3} # only keeps the node idle
    at: 186.724966ms
    for: 120.566681ms
overrides:
  - draw: {node: n1, kind: "raft/election timeout", k: 1} # at the start
    value: 288.168363ms
  - draw: {node: n2, kind: "raft/election timeout", k: 1} # at the start
    value: 284.799926ms
  - draw: {node: n3, kind: "raft/election timeout", k: 1} # at the start
    value: 186.724966ms
  - draw: {node: n4, kind: "raft/election timeout", k: 1} # at the start
    value: 268.267131ms
  - draw: {node: n4, kind: "raft/election timeout", k: 2} # in step 6
    value: 222.080857ms
  - sync: {node: n4, file: raft/log, k: 1} # in step 6
    latency: 500µs
  - sync: {node: n4, file: directory, k: 1} # in step 6
    latency: 500µs
  - sync: {node: n1, file: raft/log, k: 1} # in step 9
    latency: 500µs
  - sync: {node: n1, file: directory, k: 1} # in step 9
    latency: 500µs
  - draw: {node: n3, kind: "raft/election timeout", k: 2} # in step 14
    value: 175.246733ms
  - sync: {node: n1, file: raft/log, k: 2} # in step 19
    latency: 500µs
  - sync: {node: n3, file: raft/log, k: 2} # in step 20
    latency: 500µs
  - sync: {node: n4, file: raft/log, k: 5} # in step 34
    latency: 500µs
  - sync: {node: n3, file: raft/log, k: 3} # in step 38
    latency: 500µs
  - sync: {node: n1, file: raft/log, k: 3} # in step 39
    latency: 500µs
  - sync: {node: n3, file: raft/log, k: 4} # in step 47
    latency: 500µs
  - sync: {node: n1, file: raft/log, k: 4} # in step 48
    latency: 500µs
  - sync: {node: n4, file: raft/log, k: 7} # in step 53
    latency: 500µs
  - sync: {node: n4, file: raft/log.next, k: 1} # in step 62
    latency: 500µs
  - sync: {node: n4, file: directory, k: 2} # in step 63
    latency: 500µs
  - sync: {node: n2, file: raft/log.next, k: 1} # in step 66
    latency: 500µs
  - message: {from: c1, to: n3, type: kv.Request, k: 1} # sent in step 4
    lost: true
  - message: {from: c2, to: n3, type: kv.Request, k: 1} # sent in step 5
    lost: true
  - message: {from: n4, to: n1, type: raft/raft.VoteRequest, k: 1} # step 9; sent in step 6
    latency: 3.000001ms
  - message: {from: n4, to: n3, type: raft/raft.VoteRequest, k: 1} # sent in step 6
    lost: true
  - message: {from: c3, to: n4, type: kv.Request, k: 1} # step 18; sent in step 8
    latency: 212.03838ms
  - message: {from: n1, to: n4, type: raft/raft.VoteReply, k: 1} # step 17; sent in step 9
    latency: 208.267208ms
  - message: {from: n3, to: n1, type: raft/raft.VoteRequest, k: 1} # sent in step 14
    lost: true
  - message: {from: n3, to: n2, type: raft/raft.VoteRequest, k: 1} # sent in step 14
    lost: true
  - message: {from: n3, to: n4, type: raft/raft.VoteRequest, k: 1} # sent in step 14
    lost: true
  - message: {from: c1, to: n4, type: kv.Request, k: 1} # step 25; sent in step 16
    latency: 112.54242ms
  - message: {from: n4, to: n1, type: raft/raft.Append, k: 1} # step 19; sent in step 17
    latency: 1.00202ms
  - message: {from: n4, to: n2, type: raft/raft.Append, k: 1} # sent in step 17
    lost: true
  - message: {from: n4, to: n3, type: raft/raft.Append, k: 1} # step 20; sent in step 17
    latency: 1.002021ms
  - message: {from: n1, to: n4, type: raft/raft.AppendReply, k: 1} # step 37; sent in step 19
    latency: 30.47576ms
  - message: {from: n3, to: n4, type: raft/raft.AppendReply, k: 1} # step 36; sent in step 20
    latency: 30.473739ms
  - message: {from: c2, to: n4, type: kv.Request, k: 1} # step 32; sent in step 31
    latency: 1.00202ms
  - message: {from: n4, to: c2, type: kv.Reply, k: 1} # step 33; sent in step 32
    latency: 1.00202ms
  - message: {from: c2, to: n4, type: kv.Request, k: 2} # step 34; sent in step 33
    latency: 1.00202ms
  - message: {from: n4, to: n3, type: raft/raft.Append, k: 2} # step 38; sent in step 36
    latency: 1.00202ms
  - message: {from: n4, to: n1, type: raft/raft.Append, k: 2} # step 39; sent in step 37
    latency: 1.00202ms
  - message: {from: n3, to: n4, type: raft/raft.AppendReply, k: 2} # step 42; sent in step 38
    latency: 1.00202ms
  - message: {from: n1, to: n4, type: raft/raft.AppendReply, k: 2} # step 43; sent in step 39
    latency: 1.00202ms
  - message: {from: n4, to: c3, type: kv.Reply, k: 2} # step 45; sent in step 43
    latency: 1.002021ms
  - message: {from: n4, to: c1, type: kv.Reply, k: 2} # sent in step 43; only keeps its receiver idle
    lost: true
  - message: {from: n4, to: c2, type: kv.Reply, k: 2} # step 44; sent in step 43
    latency: 1.00202ms
  - message: {from: c2, to: n4, type: kv.Request, k: 3} # step 46; sent in step 44
    latency: 1.00202ms
  - message: {from: c3, to: n4, type: kv.Request, k: 3} # step 53; sent in step 45
    latency: 3.508079ms
  - message: {from: n4, to: n1, type: raft/raft.Append, k: 3} # step 48; sent in step 46
    latency: 1.002021ms
  - message: {from: n4, to: n3, type: raft/raft.Append, k: 3} # step 47; sent in step 46
    latency: 1.00202ms
  - message: {from: n3, to: n4, type: raft/raft.AppendReply, k: 3} # step 52; sent in step 47
    latency: 1.00202ms
  - message: {from: n1, to: n4, type: raft/raft.AppendReply, k: 3} # step 55; sent in step 48
    latency: 1.508079ms
  - message: {from: n4, to: n3, type: raft/raft.Append, k: 4} # step 56; sent in step 53
    latency: 1.00202ms
  - message: {from: n4, to: c2, type: kv.Reply, k: 3} # sent in step 55; only keeps its receiver idle
    lost: true
  - message: {from: n4, to: n1, type: raft/raft.Append, k: 4} # step 58; sent in step 55
    latency: 2.51212ms
  - message: {from: n4, to: c3, type: kv.Reply, k: 3} # sent in step 61; only keeps its receiver idle
    lost: true
  - message: {from: n4, to: n2, type: raft/raft.InstallSnapshot, k: 1} # step 66; sent in step 64
    latency: 1.00606ms
workload:
  - {op: c1#1, put: {key: k3}, at: 50ms}
  - {op: c2#1, put: {key: k4}, at: 210ms}
  - {op: c3#1, get: {key: k3}, at: 270ms}
  - {op: c2#2, get: {key: k1}, at: 440ms}
  - {op: c3#2, put: {key: k1}, at: 510ms}
expect: {verdict: violated, properties: {raft.state-machine-safety: violated}, causes: ["raft.state-machine-safety: … diverge after applying the same entries"], near: {broken: 9, of: 100, distinct: true}, original: found.yaml, hash: 1ad08e5818b82900, build: merged.exe, plan: 1f414d2087c50a68}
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
