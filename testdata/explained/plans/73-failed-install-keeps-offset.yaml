version: 1
scenario: raft-snapshot
params: {nodes: 2, clients: 1, keys: 3, ops: 3, reads: log, prevote: false, checkquorum: false, handover: 0s, batch: 1, window: 3, snapshots: 1, chunk: 3, trailing: 0, changes: single, every: 200ms, mix: all, pace: sparse, scale: 1, baddisk: true}
seed: 23
semantics: 6
min_chaos: 1.707918188s
calm: true
faults:
  - pause: {target: n2} # after step 12
    at: 206.918187ms
    for: 150ms
  - disk_full: {target: n1} # after step 15
    at: 358.918188ms
    for: 248ms
overrides:
  - draw: {node: n2, kind: "raft/election timeout", k: 1} # at the start
    value: 152.918187ms
  - sync: {node: n2, file: raft/log, k: 1} # in step 1
    latency: 500µs
  - sync: {node: n2, file: directory, k: 1} # in step 1
    latency: 500µs
  - sync: {node: n1, file: raft/log, k: 1} # in step 3
    latency: 500µs
  - sync: {node: n1, file: directory, k: 1} # in step 3
    latency: 500µs
  - message: {from: n2, to: n1, type: raft/raft.VoteRequest, k: 1} # step 3; sent in step 1
    latency: 1ms
  - message: {from: n1, to: n2, type: raft/raft.VoteReply, k: 1} # step 5; sent in step 3
    latency: 1ms
  - message: {from: n1, to: n2, type: raft/raft.AppendReply, k: 2} # sent in step 16
    lost: true
  - message: {from: n2, to: n1, type: raft/raft.Append, k: 3} # sent in step 24
    lost: true
  - message: {from: n2, to: n1, type: raft/raft.InstallSnapshot, k: 2} # sent in step 31
    lost: true
  - message: {from: n2, to: n1, type: raft/raft.InstallSnapshot, k: 3} # sent in step 32
    lost: true
  - message: {from: n2, to: n1, type: raft/raft.InstallSnapshot, k: 4} # sent in step 33
    lost: true
  - message: {from: n2, to: n1, type: raft/raft.InstallSnapshot, k: 24} # step 97; sent in step 96
    latency: 1ms
workload: []
expect: {verdict: violated, properties: {raft.replicas-catch-up: violated}, causes: ["raft.replicas-catch-up: … does not catch up with its leader …"], near: {broken: 3, of: 100, distinct: true}, original: found.yaml, hash: 07ef6dfa71b67ca5, build: merged.exe, plan: 1b90d1e027550c6a}
unpinned: # another run with this failure, for regression tests and simctl fixed
  params: {nodes: 2, clients: 1, keys: 3, ops: 3, reads: log, prevote: false, checkquorum: false, handover: 0s, batch: 1, window: 3, snapshots: 1, chunk: 3, trailing: 0, changes: single, every: 200ms, mix: all, pace: sparse, scale: 1, baddisk: true}
  seed: 23
  calm: true
  faults:
    - crash: {target: n1, model: keep-all}
      at: 1.26s
      for: 250ms
    - disk_full: {target: n1}
      at: 1.51s
      for: 20ms
  workload:
    - {op: c1#1, get: {key: k1}, at: 3.34s}
