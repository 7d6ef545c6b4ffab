version: 1
scenario: raft-snapshot
params: {nodes: 2, clients: 1, keys: 3, ops: 3, reads: log, prevote: false, checkquorum: false, handover: 0s, batch: 1, window: 3, snapshots: 1, chunk: 3, trailing: 0, changes: single, every: 200ms, mix: all, pace: sparse, scale: 1, baddisk: true}
seed: 23
semantics: 5
min_chaos: 1.673781947s
calm: true
faults:
  - disk_full: {target: n2} # after step 7
    at: 173.781947ms
    for: 412.75ms
overrides:
  - draw: {node: n1, kind: "raft/election timeout", k: 1} # at the start
    value: 150.281946ms
  - draw: {node: n2, kind: "raft/election timeout", k: 1} # at the start
    value: 290ms
  - draw: {node: n1, kind: leaves, k: 1} # in step 16
    value: 1
  - message: {from: n1, to: n2, type: raft/raft.Append, k: 1} # step 23; sent in step 5
    duplicated: true
  - message: {from: n1, to: n2, type: raft/raft.Append, k: 1, copy: 1} # step 23; sent in step 5
    latency: 251.750001ms
  - message: {from: n1, to: n2, type: raft/raft.Append, k: 2} # sent in step 13
    lost: true
  - message: {from: n1, to: n2, type: raft/raft.Append, k: 3} # sent in step 14
    lost: true
  - message: {from: n1, to: n2, type: raft/raft.Append, k: 4} # sent in step 15
    lost: true
  - message: {from: n2, to: n1, type: raft/raft.AppendReply, k: 2} # sent in step 23
    lost: true
  - message: {from: n1, to: n2, type: raft/raft.Append, k: 5} # sent in step 26
    lost: true
  - message: {from: n2, to: n1, type: raft/raft.InstallSnapshotReply, k: 1} # sent in step 31
    lost: true
  - message: {from: n1, to: n2, type: raft/raft.InstallSnapshot, k: 2} # sent in step 32
    lost: true
  - message: {from: n1, to: n2, type: raft/raft.InstallSnapshot, k: 3} # sent in step 33
    lost: true
workload: []
expect: {verdict: violated, properties: {raft.replicas-catch-up: violated}, causes: ["raft.replicas-catch-up: … does not catch up with its leader …"], near: {broken: 3, of: 100, distinct: true}, original: found.yaml, hash: 1385b80a2a5a9677, build: merged.exe, plan: d0dba433da2a8a74}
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
