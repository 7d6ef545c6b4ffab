version: 1
scenario: raft-snapshot
params: {nodes: 3, clients: 1, keys: 4, ops: 200, reads: log, prevote: false, checkquorum: false, handover: 0s, batch: 1, window: 0, snapshots: 4, chunk: 64, trailing: 0, changes: none, every: 200ms, mix: all, pace: steady, scale: 1, baddisk: false}
seed: 1
semantics: 6
min_chaos: 327.032321ms
calm: true
faults: []
overrides:
  - draw: {node: n1, kind: "raft/election timeout", k: 1} # at the start
    value: 283.459623ms
  - draw: {node: n3, kind: "raft/election timeout", k: 1} # at the start
    value: 231.549092ms
  - sync: {node: n3, file: raft/log, k: 1} # in step 1
    latency: 500µs
  - sync: {node: n3, file: directory, k: 1} # in step 1
    latency: 500µs
  - sync: {node: n1, file: raft/log, k: 2} # in step 14
    latency: 500µs
  - sync: {node: n1, file: raft/log, k: 3} # in step 20
    latency: 500µs
  - sync: {node: n1, file: raft/log, k: 4} # in step 26
    latency: 500µs
  - sync: {node: n3, file: raft/log.next, k: 1} # in step 30
    latency: 500µs
  - message: {from: c1, to: n2, type: kv.Request, k: 1} # sent at the start
    lost: true
  - message: {from: n3, to: n1, type: raft/raft.VoteRequest, k: 1} # sent in step 1
    lost: true
  - message: {from: n3, to: n2, type: raft/raft.VoteRequest, k: 1} # step 3; sent in step 1
    latency: 1.00202ms
  - message: {from: n2, to: n3, type: raft/raft.VoteReply, k: 1} # step 5; sent in step 3
    latency: 40.479188ms
  - message: {from: n3, to: n2, type: raft/raft.Append, k: 1} # sent in step 5
    lost: true
  - message: {from: c1, to: n3, type: kv.Request, k: 1} # step 11; sent in step 10
    latency: 1.00202ms
  - message: {from: n3, to: c1, type: kv.Reply, k: 1} # step 12; sent in step 11
    latency: 1.00202ms
  - message: {from: c1, to: n3, type: kv.Request, k: 2} # step 13; sent in step 12
    latency: 1.00202ms
  - message: {from: n3, to: n1, type: raft/raft.Append, k: 2} # step 14; sent in step 13
    latency: 1.00202ms
  - message: {from: n1, to: n3, type: raft/raft.AppendReply, k: 2} # step 17; sent in step 14
    latency: 1.00202ms
  - message: {from: n3, to: c1, type: kv.Reply, k: 2} # step 18; sent in step 17
    latency: 1.00202ms
  - message: {from: c1, to: n3, type: kv.Request, k: 3} # step 19; sent in step 18
    latency: 1.00202ms
  - message: {from: n3, to: n1, type: raft/raft.Append, k: 3} # step 20; sent in step 19
    latency: 1.00202ms
  - message: {from: n1, to: n3, type: raft/raft.AppendReply, k: 3} # step 23; sent in step 20
    latency: 1.00202ms
  - message: {from: n3, to: c1, type: kv.Reply, k: 3} # step 24; sent in step 23
    latency: 1.00202ms
  - message: {from: c1, to: n3, type: kv.Request, k: 4} # step 25; sent in step 24
    latency: 1.00202ms
  - message: {from: n3, to: n1, type: raft/raft.Append, k: 4} # step 26; sent in step 25
    latency: 1.00202ms
  - message: {from: n1, to: n3, type: raft/raft.AppendReply, k: 4} # step 29; sent in step 26
    latency: 1.00202ms
  - message: {from: n3, to: c1, type: kv.Reply, k: 4} # sent in step 29; only keeps its receiver idle
    lost: true
  - message: {from: n3, to: n2, type: raft/raft.InstallSnapshot, k: 1} # step 34; sent in step 33
    latency: 1.00606ms
workload:
  - {op: c1#1, get: {key: k3}, at: 0s}
  - {op: c1#2, get: {key: k4}, at: 20ms}
  - {op: c1#3, get: {key: k1}, at: 290ms}
expect: {verdict: violated, properties: {raft.state-machine-safety: violated}, causes: ["raft.state-machine-safety: … diverge after applying the same entries"], near: {broken: 4, of: 100, distinct: true}, original: found.yaml, hash: 7140a73f1edb12e2, build: merged.exe, plan: b4a330146410520b}
unpinned: # another run with this failure, for regression tests and simctl fixed
  params: {nodes: 3, clients: 1, keys: 4, ops: 200, reads: log, prevote: false, checkquorum: false, handover: 0s, batch: 1, window: 0, snapshots: 4, chunk: 64, trailing: 0, changes: none, every: 200ms, mix: all, pace: steady, scale: 1, baddisk: false}
  seed: 1
  calm: true
  faults:
    - disk_stall: {target: n2}
      at: 286ms
      for: 46ms
  workload:
    - {op: c1#1, get: {key: k3}, at: 0s}
    - {op: c1#2, get: {key: k4}, at: 20ms}
    - {op: c1#3, get: {key: k1}, at: 290ms}
    - {op: c1#4, put: {key: k4}, at: 304ms}
