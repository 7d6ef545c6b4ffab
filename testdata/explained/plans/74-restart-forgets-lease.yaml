version: 1
scenario: raft-lease
params: {nodes: 3, clients: 2, keys: 4, ops: 250, ppm: 500000, bound: 500000, heartbeat: 50ms, script: false, prevote: true, handover: 0s, batch: 64, window: 10, snapshots: 0, chunk: 65536, trailing: -1, changes: none, every: 200ms, mix: all, pace: pauses, scale: 1}
seed: 82929
semantics: 6
min_chaos: 309.225355ms
calm: true
faults:
  - crash: {target: n3, model: keep-all} # step 10
    at: 308.227373ms
    for: 997.981µs
overrides:
  - draw: {node: n2, kind: "raft/election timeout", k: 1} # at the start
    value: 300.713233ms
  - sync: {node: n2, file: raft/log, k: 1} # in step 3
    latency: 500µs
  - sync: {node: n2, file: directory, k: 1} # in step 3
    latency: 500µs
  - sync: {node: n3, file: raft/log, k: 1} # in step 5
    latency: 500µs
  - sync: {node: n3, file: directory, k: 1} # in step 5
    latency: 500µs
  - sync: {node: n3, file: raft/log, k: 2} # in step 8
    latency: 500µs
  - message: {from: n2, to: n1, type: raft/raft.PreVoteRequest, k: 1} # sent in step 1; only keeps its receiver idle
    lost: true
  - message: {from: n2, to: n3, type: raft/raft.PreVoteRequest, k: 1} # step 2; sent in step 1
    latency: 1.00202ms
  - message: {from: n3, to: n2, type: raft/raft.PreVoteReply, k: 1} # step 3; sent in step 2
    latency: 1.00202ms
  - message: {from: n2, to: n1, type: raft/raft.VoteRequest, k: 1} # sent in step 3; only keeps its receiver idle
    lost: true
  - message: {from: n2, to: n3, type: raft/raft.VoteRequest, k: 1} # step 5; sent in step 3
    latency: 1.00202ms
  - message: {from: n3, to: n2, type: raft/raft.VoteReply, k: 1} # step 7; sent in step 5
    latency: 1.00202ms
  - message: {from: n2, to: n3, type: raft/raft.Append, k: 1} # step 8; sent in step 7
    latency: 1.00202ms
  - message: {from: n3, to: n2, type: raft/raft.AppendReply, k: 1} # step 12; sent in step 8
    latency: 1.00202ms
workload: []
expect: {verdict: violated, properties: {raft.lease-is-exclusive: violated}, causes: ["raft.lease-is-exclusive: … of … voters would elect another leader while … holds its lease of term …"], near: {broken: 22, of: 100, distinct: true}, original: found.yaml, hash: a91cd0ef3326bc2d, build: merged.exe, plan: ff4fed1247223d59}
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
