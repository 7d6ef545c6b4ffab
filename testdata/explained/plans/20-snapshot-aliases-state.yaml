version: 1
scenario: raft-snapshot
params: {nodes: 4, clients: 3, keys: 4, ops: 100, reads: log, prevote: false, checkquorum: false, handover: 0s, batch: 63, window: 0, snapshots: 5, chunk: 64, trailing: 0, changes: none, every: 200ms, mix: all, pace: steady, scale: 1, baddisk: false}
seed: 27360
semantics: 5
min_chaos: 565.012121ms
calm: true
faults: []
overrides:
  - draw: {node: n1, kind: "raft/election timeout", k: 1} # at the start
    value: 274.51414ms
  - draw: {node: n2, kind: "raft/election timeout", k: 1} # at the start
    value: 290ms
  - draw: {node: n3, kind: "raft/election timeout", k: 1} # at the start
    value: 290ms
  - draw: {node: n4, kind: "raft/election timeout", k: 1} # at the start
    value: 173.51212ms
  - draw: {node: n4, kind: "raft/election timeout", k: 2} # in step 2
    value: 290ms
  - sync: {node: n4, file: raft/log, k: 1} # in step 2
    latency: 500µs
  - sync: {node: n4, file: directory, k: 1} # in step 2
    latency: 500µs
  - sync: {node: n2, file: raft/log, k: 1} # in step 5
    latency: 500µs
  - sync: {node: n2, file: directory, k: 1} # in step 5
    latency: 500µs
  - draw: {node: n1, kind: "raft/election timeout", k: 2} # in step 11
    value: 290ms
  - sync: {node: n4, file: raft/log, k: 3} # in step 19
    latency: 500µs
  - sync: {node: n3, file: raft/log, k: 2} # in step 22
    latency: 500µs
  - sync: {node: n2, file: raft/log, k: 2} # in step 23
    latency: 500µs
  - sync: {node: n4, file: raft/log, k: 4} # in step 31
    latency: 500µs
  - sync: {node: n3, file: raft/log, k: 3} # in step 34
    latency: 500µs
  - sync: {node: n4, file: raft/log, k: 5} # in step 37
    latency: 500µs
  - sync: {node: n4, file: raft/log, k: 6} # in step 39
    latency: 500µs
  - sync: {node: n3, file: raft/log, k: 4} # in step 44
    latency: 500µs
  - sync: {node: n2, file: raft/log, k: 5} # in step 54
    latency: 500µs
  - sync: {node: n3, file: raft/log, k: 5} # in step 55
    latency: 500µs
  - sync: {node: n4, file: raft/log.next, k: 1} # in step 60
    latency: 500µs
  - sync: {node: n1, file: raft/log.next, k: 1} # in step 64
    latency: 500µs
  - message: {from: c1, to: n2, type: kv.Request, k: 1} # sent in step 1
    lost: true
  - message: {from: n4, to: n1, type: raft/raft.VoteRequest, k: 1} # sent in step 2
    lost: true
  - message: {from: n4, to: n2, type: raft/raft.VoteRequest, k: 1} # step 5; sent in step 2
    latency: 50.00202ms
  - message: {from: n4, to: n3, type: raft/raft.VoteRequest, k: 1} # step 6; sent in step 2
    latency: 50.002021ms
  - message: {from: c2, to: n3, type: kv.Request, k: 1} # sent in step 4
    lost: true
  - message: {from: n2, to: n4, type: raft/raft.VoteReply, k: 1} # step 14; sent in step 5
    latency: 237.99596ms
  - message: {from: c3, to: n4, type: kv.Request, k: 1} # step 33; sent in step 10
    latency: 247.52424ms
  - message: {from: n1, to: n2, type: raft/raft.VoteRequest, k: 1} # sent in step 11
    lost: true
  - message: {from: n1, to: n3, type: raft/raft.VoteRequest, k: 1} # sent in step 11
    lost: true
  - message: {from: n1, to: n4, type: raft/raft.VoteRequest, k: 1} # sent in step 11
    lost: true
  - message: {from: c1, to: n3, type: kv.Request, k: 1} # step 26; sent in step 13
    latency: 165.01616ms
  - message: {from: n4, to: n1, type: raft/raft.Append, k: 1} # sent in step 14
    lost: true
  - message: {from: n4, to: n2, type: raft/raft.Append, k: 1} # sent in step 14
    lost: true
  - message: {from: n4, to: n3, type: raft/raft.Append, k: 1} # sent in step 14
    lost: true
  - message: {from: c2, to: n4, type: kv.Request, k: 1} # step 17; sent in step 16
    latency: 1.00202ms
  - message: {from: n4, to: c2, type: kv.Reply, k: 1} # step 18; sent in step 17
    latency: 1.00202ms
  - message: {from: c2, to: n4, type: kv.Request, k: 2} # step 19; sent in step 18
    latency: 1.00202ms
  - message: {from: n4, to: n1, type: raft/raft.Append, k: 2} # sent in step 21
    lost: true
  - message: {from: n4, to: n2, type: raft/raft.Append, k: 2} # step 23; sent in step 21
    latency: 1.002021ms
  - message: {from: n4, to: n3, type: raft/raft.Append, k: 2} # step 22; sent in step 21
    latency: 1.00202ms
  - message: {from: n3, to: n4, type: raft/raft.AppendReply, k: 1} # step 28; sent in step 22
    latency: 1.00404ms
  - message: {from: n2, to: n4, type: raft/raft.AppendReply, k: 1} # step 27; sent in step 23
    latency: 1.002019ms
  - message: {from: n3, to: c1, type: kv.Reply, k: 1} # step 29; sent in step 26
    latency: 1.00202ms
  - message: {from: n4, to: c2, type: kv.Reply, k: 2} # step 30; sent in step 28
    latency: 1.00202ms
  - message: {from: c1, to: n4, type: kv.Request, k: 1} # step 31; sent in step 29
    latency: 1.00202ms
  - message: {from: c2, to: n4, type: kv.Request, k: 3} # step 39; sent in step 30
    latency: 3.01414ms
  - message: {from: n4, to: n3, type: raft/raft.Append, k: 3} # step 34; sent in step 31
    latency: 1.00202ms
  - message: {from: n4, to: c3, type: kv.Reply, k: 1} # step 36; sent in step 33
    latency: 1.00202ms
  - message: {from: n3, to: n4, type: raft/raft.AppendReply, k: 2} # step 41; sent in step 34
    latency: 2.01414ms
  - message: {from: c3, to: n4, type: kv.Request, k: 2} # step 37; sent in step 36
    latency: 1.00202ms
  - message: {from: n3, to: n4, type: raft/raft.AppendReply, k: 3} # step 50; sent in step 44
    latency: 24.48586ms
  - message: {from: n4, to: c1, type: kv.Reply, k: 1} # sent in step 46; only keeps its receiver idle
    lost: true
  - message: {from: n4, to: c3, type: kv.Reply, k: 2} # step 51; sent in step 50
    latency: 1.00202ms
  - message: {from: n4, to: c2, type: kv.Reply, k: 3} # sent in step 50; only keeps its receiver idle
    lost: true
  - message: {from: c3, to: n4, type: kv.Request, k: 3} # step 52; sent in step 51
    latency: 1.00202ms
  - message: {from: n2, to: n4, type: raft/raft.AppendReply, k: 4} # step 58; sent in step 54
    latency: 1.00202ms
  - message: {from: n3, to: n4, type: raft/raft.AppendReply, k: 4} # step 59; sent in step 55
    latency: 1.004039ms
  - message: {from: n4, to: n1, type: raft/raft.InstallSnapshot, k: 1} # step 64; sent in step 63
    latency: 1.00202ms
workload:
  - {op: c1#1, put: {key: k3}, at: 50ms}
  - {op: c2#1, put: {key: k4}, at: 210ms}
  - {op: c3#1, get: {key: k3}, at: 270ms}
  - {op: c2#2, get: {key: k1}, at: 440ms}
  - {op: c3#2, put: {key: k1}, at: 510ms}
expect: {verdict: violated, properties: {raft.state-machine-safety: violated}, causes: ["raft.state-machine-safety: … diverge after applying the same entries"], near: {broken: 9, of: 100, distinct: true}, original: found.yaml, hash: 04a2c09bd3b59f70, build: merged.exe, plan: 9a99ae6cf41dda36}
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
