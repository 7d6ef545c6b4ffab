version: 1
scenario: raft-lease
params: {nodes: 3, clients: 2, keys: 4, ops: 250, ppm: 500000, bound: 500000, heartbeat: 50ms, script: false, prevote: true, handover: 0s, batch: 64, window: 10, snapshots: 0, chunk: 65536, trailing: -1, changes: none, every: 200ms, mix: all, pace: pauses, scale: 1}
seed: 82929
semantics: 6
min_chaos: 310.146308ms
calm: true
faults:
  - crash: {target: n2, model: keep-all} # step 12
    at: 310.146306ms
    for: 1ns
overrides:
  - draw: {node: n1, kind: "raft/election timeout", k: 1} # at the start
    value: 301.646305ms
  - draw: {node: n2, kind: "raft/election timeout", k: 1} # at the start
    value: 326.858939ms
  - sync: {node: n1, file: raft/log, k: 1} # in step 3
    latency: 500µs
  - sync: {node: n1, file: directory, k: 1} # in step 3
    latency: 500µs
  - sync: {node: n2, file: raft/log, k: 1} # in step 5
    latency: 500µs
  - sync: {node: n2, file: directory, k: 1} # in step 5
    latency: 500µs
  - sync: {node: n2, file: raft/log, k: 2} # in step 8
    latency: 500µs
  - message: {from: n1, to: n2, type: raft/raft.PreVoteRequest, k: 1} # step 2; sent in step 1
    latency: 1ms
  - message: {from: n1, to: n3, type: raft/raft.PreVoteRequest, k: 1} # sent in step 1; only keeps its receiver idle
    lost: true
  - message: {from: n2, to: n1, type: raft/raft.PreVoteReply, k: 1} # step 3; sent in step 2
    latency: 1ms
  - message: {from: n1, to: n2, type: raft/raft.VoteRequest, k: 1} # step 5; sent in step 3
    latency: 1ms
  - message: {from: n1, to: n3, type: raft/raft.VoteRequest, k: 1} # sent in step 3; only keeps its receiver idle
    lost: true
  - message: {from: n2, to: n1, type: raft/raft.VoteReply, k: 1} # step 7; sent in step 5
    latency: 1ms
  - message: {from: n1, to: n2, type: raft/raft.Append, k: 1} # step 8; sent in step 7
    latency: 1ms
  - message: {from: n2, to: n1, type: raft/raft.AppendReply, k: 1} # step 11; sent in step 8
    latency: 1ms
workload: []
expect: {verdict: violated, properties: {raft.lease-is-exclusive: violated}, causes: ["raft.lease-is-exclusive: … of … voters would elect another leader while … holds its lease of term …"], near: {broken: 22, of: 100, distinct: true}, original: found.yaml, hash: 1ec32a1de2e04ca0, build: merged.exe, plan: 7862afa6303f69a8}
unpinned: # another run with this failure, for regression tests and simctl fixed
  params: {nodes: 3, clients: 2, keys: 4, ops: 250, ppm: 500000, bound: 500000, heartbeat: 50ms, script: false, prevote: true, handover: 0s, batch: 64, window: 10, snapshots: 0, chunk: 65536, trailing: -1, changes: none, every: 200ms, mix: all, pace: pauses, scale: 1}
  seed: 82929
  calm: true
  faults:
    - crash: {target: n1, model: keep-all}
      at: 457.402ms
      for: 1µs
    - crash: {target: n3, model: keep-all}
      at: 457.404ms
      for: 1µs
  workload: []
