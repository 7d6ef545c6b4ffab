version: 1
scenario: raft-snapshot
params: {nodes: 3, clients: 1, keys: 4, ops: 200, reads: log, prevote: false, checkquorum: false, handover: 0s, batch: 1, window: 0, snapshots: 4, chunk: 64, trailing: 0, changes: none, every: 200ms, mix: all, pace: steady, scale: 1, baddisk: false}
seed: 1
semantics: 5
min_chaos: 339.962723ms
calm: true
faults: []
overrides:
  - draw: {node: n1, kind: "raft/election timeout", k: 1} # at the start
    value: 290ms
  - draw: {node: n2, kind: "raft/election timeout", k: 1} # at the start
    value: 284.462722ms
  - draw: {node: n3, kind: "raft/election timeout", k: 1} # at the start
    value: 290ms
  - sync: {node: n2, file: raft/log, k: 1} # in step 1
    latency: 500µs
  - sync: {node: n2, file: directory, k: 1} # in step 1
    latency: 500µs
  - sync: {node: n1, file: raft/log, k: 1} # in step 3
    latency: 500µs
  - sync: {node: n1, file: directory, k: 1} # in step 3
    latency: 500µs
  - sync: {node: n3, file: raft/log, k: 1} # in step 6
    latency: 500µs
  - sync: {node: n3, file: directory, k: 1} # in step 6
    latency: 500µs
  - sync: {node: n2, file: raft/log, k: 3} # in step 12
    latency: 500µs
  - sync: {node: n3, file: raft/log, k: 2} # in step 14
    latency: 500µs
  - sync: {node: n3, file: raft/log, k: 3} # in step 19
    latency: 500µs
  - sync: {node: n3, file: raft/log, k: 4} # in step 26
    latency: 500µs
  - message: {from: c1, to: n2, type: kv.Request, k: 1} # step 7; sent at the start
    latency: 289.462723ms
  - message: {from: n2, to: n1, type: raft/raft.VoteRequest, k: 1} # step 3; sent in step 1
    latency: 1ms
  - message: {from: n2, to: n3, type: raft/raft.VoteRequest, k: 1} # sent in step 1
    lost: true
  - message: {from: n1, to: n2, type: raft/raft.VoteReply, k: 1} # step 5; sent in step 3
    latency: 1ms
  - message: {from: n2, to: n1, type: raft/raft.Append, k: 1} # sent in step 5
    lost: true
  - message: {from: n2, to: n3, type: raft/raft.Append, k: 1} # step 6; sent in step 5
    latency: 1ms
  - message: {from: n2, to: c1, type: kv.Reply, k: 1} # step 10; sent in step 7
    latency: 1ms
  - message: {from: n3, to: n2, type: raft/raft.AppendReply, k: 1} # step 11; sent in step 6
    latency: 1.500002ms
  - message: {from: c1, to: n2, type: kv.Request, k: 2} # step 12; sent in step 10
    latency: 1ms
  - message: {from: n2, to: n3, type: raft/raft.Append, k: 2} # step 14; sent in step 12
    latency: 1ms
  - message: {from: n3, to: n2, type: raft/raft.AppendReply, k: 2} # step 16; sent in step 14
    latency: 1ms
  - message: {from: n2, to: c1, type: kv.Reply, k: 2} # step 17; sent in step 16
    latency: 1ms
  - message: {from: c1, to: n2, type: kv.Request, k: 3} # step 18; sent in step 17
    latency: 1ms
  - message: {from: n2, to: n3, type: raft/raft.Append, k: 3} # step 19; sent in step 18
    latency: 1ms
  - message: {from: n2, to: c1, type: kv.Reply, k: 4} # sent in step 28; only keeps its receiver idle
    lost: true
  - message: {from: n2, to: n1, type: raft/raft.InstallSnapshot, k: 1} # step 33; sent in step 31
    latency: 1ms
workload:
  - {op: c1#1, get: {key: k3}, at: 0s}
  - {op: c1#2, get: {key: k4}, at: 20ms}
  - {op: c1#3, get: {key: k1}, at: 290ms}
expect: {verdict: violated, properties: {raft.state-machine-safety: violated}, causes: ["raft.state-machine-safety: … diverge after applying the same entries"], near: {broken: 4, of: 100, distinct: true}, original: found.yaml, hash: eda2b17a2a0c7db5, build: merged.exe, plan: f99e96cc45b3c71d}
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
