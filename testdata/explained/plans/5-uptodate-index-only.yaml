version: 1
scenario: raft
params: {nodes: 5, clients: 1, keys: 4, ops: 200, partial: false, reads: log, prevote: false, checkquorum: false, handover: 0s, batch: 64, window: 0, snapshots: 0, chunk: 65536, trailing: -1, changes: none, every: 200ms, mix: all, pace: steady, scale: 1}
seed: 9
semantics: 6
min_chaos: 718.826439ms
calm: true
faults:
  - pause: {target: n5} # after step 26
    at: 486.556249ms
    for: 232.27019ms
overrides:
  - draw: {node: n4, kind: "raft/election timeout", k: 1} # at the start
    value: 193.140093ms
  - draw: {node: n5, kind: "raft/election timeout", k: 1} # at the start
    value: 218.913474ms
  - draw: {node: n4, kind: "raft/election timeout", k: 2} # in step 1
    value: 289.330159ms
  - sync: {node: n4, file: raft/log, k: 1} # in step 1
    latency: 500µs
  - sync: {node: n4, file: directory, k: 1} # in step 1
    latency: 500µs
  - draw: {node: n2, kind: "raft/election timeout", k: 2} # in step 23
    value: 274.254036ms
  - sync: {node: n2, file: raft/log, k: 2} # in step 23
    latency: 500µs
  - draw: {node: n4, kind: "raft/election timeout", k: 3} # in step 25
    value: 257.669219ms
  - sync: {node: n3, file: raft/log, k: 3} # in step 27
    latency: 500µs
  - sync: {node: n1, file: raft/log, k: 3} # in step 29
    latency: 500µs
  - sync: {node: n4, file: raft/log, k: 4} # in step 31
    latency: 500µs
  - sync: {node: n2, file: raft/log, k: 3} # in step 33
    latency: 500µs
  - sync: {node: n3, file: raft/log, k: 4} # in step 34
    latency: 500µs
  - message: {from: n4, to: n1, type: raft/raft.VoteRequest, k: 1} # sent in step 1
    lost: true
  - message: {from: n4, to: n2, type: raft/raft.VoteRequest, k: 1} # step 3; sent in step 1
    latency: 1.00202ms
  - message: {from: n2, to: n4, type: raft/raft.VoteReply, k: 1} # step 12; sent in step 3
    latency: 212.011066ms
  - message: {from: n3, to: n4, type: raft/raft.VoteReply, k: 1} # sent in step 5
    lost: true
  - message: {from: n1, to: n2, type: raft/raft.VoteRequest, k: 1} # sent in step 10
    lost: true
  - message: {from: n1, to: n3, type: raft/raft.VoteRequest, k: 1} # sent in step 10
    lost: true
  - message: {from: n1, to: n4, type: raft/raft.VoteRequest, k: 1} # sent in step 10
    lost: true
  - message: {from: n1, to: n5, type: raft/raft.VoteRequest, k: 1} # sent in step 10
    lost: true
  - message: {from: n4, to: n1, type: raft/raft.Append, k: 1} # sent in step 12
    lost: true
  - message: {from: n4, to: n2, type: raft/raft.Append, k: 1} # sent in step 12
    lost: true
  - message: {from: n4, to: n3, type: raft/raft.Append, k: 1} # sent in step 12
    lost: true
  - message: {from: n4, to: n5, type: raft/raft.Append, k: 1} # sent in step 12
    lost: true
  - message: {from: n5, to: n2, type: raft/raft.VoteRequest, k: 1} # sent in step 14
    lost: true
  - message: {from: n5, to: n4, type: raft/raft.VoteRequest, k: 1} # sent in step 14
    lost: true
  - message: {from: n3, to: n5, type: raft/raft.VoteReply, k: 1} # step 21; sent in step 17
    latency: 20.498641ms
  - message: {from: n5, to: n1, type: raft/raft.Append, k: 1} # step 29; sent in step 21
    latency: 48.49596ms
  - message: {from: n5, to: n2, type: raft/raft.Append, k: 1} # sent in step 21
    lost: true
  - message: {from: n5, to: n3, type: raft/raft.Append, k: 1} # step 27; sent in step 21
    latency: 43.769691ms
  - message: {from: n5, to: n4, type: raft/raft.Append, k: 1} # sent in step 21
    lost: true
  - message: {from: n2, to: n1, type: raft/raft.VoteRequest, k: 1} # sent in step 23
    lost: true
  - message: {from: n2, to: n3, type: raft/raft.VoteRequest, k: 1} # sent in step 23
    lost: true
  - message: {from: n2, to: n4, type: raft/raft.VoteRequest, k: 1} # step 25; sent in step 23
    latency: 1.00202ms
  - message: {from: n2, to: n5, type: raft/raft.VoteRequest, k: 1} # sent in step 23
    lost: true
  - message: {from: n4, to: n2, type: raft/raft.VoteReply, k: 1} # sent in step 25
    lost: true
  - message: {from: n1, to: n5, type: raft/raft.AppendReply, k: 1} # step 40; sent in step 29
    latency: 1.00202ms
  - message: {from: n4, to: n2, type: raft/raft.VoteRequest, k: 2} # step 33; sent in step 31
    latency: 1.00202ms
  - message: {from: n4, to: n3, type: raft/raft.VoteRequest, k: 2} # step 34; sent in step 31
    latency: 1.002021ms
  - message: {from: n2, to: n4, type: raft/raft.VoteReply, k: 2} # step 37; sent in step 33
    latency: 1.00202ms
  - message: {from: n3, to: n4, type: raft/raft.VoteReply, k: 2} # step 38; sent in step 34
    latency: 1.004039ms
workload: []
expect: {verdict: violated, properties: {raft.leader-completeness: violated, raft.state-machine-safety: violated}, causes: ["raft.leader-completeness: … leads term … without entry …, which … committed in term …", "raft.state-machine-safety: … have applied different entries up to … (of terms …)"], near: {broken: 3, of: 100, distinct: true}, original: found.yaml, hash: be64c7ee965cfdba, build: merged.exe, plan: 4d1d6a1c4f1e62bb}
unpinned: # another run with this failure, for regression tests and simctl fixed
  params: {nodes: 5, clients: 1, keys: 4, ops: 200, partial: false, reads: log, prevote: false, checkquorum: false, handover: 0s, batch: 64, window: 0, snapshots: 0, chunk: 65536, trailing: -1, changes: none, every: 200ms, mix: all, pace: steady, scale: 1}
  seed: 9
  calm: true
  faults:
    - isolate: {target: leader}
      at: 213ms
      for: 213ms
    - hold: {}
      at: 290ms
      for: 147ms
    - majorities_ring: {order: [n1, n4, n5, n2, n3]}
      at: 437ms
      for: 342ms
  workload: []
