version: 1
scenario: raft
params: {nodes: 5, clients: 1, keys: 4, ops: 200, partial: false, reads: log, prevote: false, checkquorum: false, handover: 0s, batch: 64, window: 0, snapshots: 0, chunk: 65536, trailing: -1, changes: none, every: 200ms, mix: all, pace: steady, scale: 1}
seed: 9
semantics: 5
min_chaos: 608.969556ms
calm: true
faults:
  - pause: {target: n2} # after step 32
    at: 475.521676ms
    for: 133.44788ms
overrides:
  - draw: {node: n2, kind: "raft/election timeout", k: 1} # at the start
    value: 226.800211ms
  - draw: {node: n3, kind: "raft/election timeout", k: 1} # at the start
    value: 193.221461ms
  - draw: {node: n4, kind: "raft/election timeout", k: 1} # at the start
    value: 273.229336ms
  - draw: {node: n5, kind: "raft/election timeout", k: 1} # at the start
    value: 257.690968ms
  - draw: {node: n3, kind: "raft/election timeout", k: 2} # in step 1
    value: 290ms
  - sync: {node: n3, file: raft/log, k: 1} # in step 1
    latency: 500µs
  - sync: {node: n3, file: directory, k: 1} # in step 1
    latency: 500µs
  - sync: {node: n5, file: raft/log, k: 2} # in step 27
    latency: 500µs
  - draw: {node: n3, kind: "raft/election timeout", k: 3} # in step 31
    value: 151.557125ms
  - sync: {node: n3, file: raft/log, k: 4} # in step 33
    latency: 500µs
  - sync: {node: n4, file: raft/log, k: 4} # in step 35
    latency: 500µs
  - sync: {node: n5, file: raft/log, k: 3} # in step 36
    latency: 500µs
  - message: {from: n3, to: n1, type: raft/raft.VoteRequest, k: 1} # sent in step 1
    lost: true
  - message: {from: n3, to: n4, type: raft/raft.VoteRequest, k: 1} # sent in step 1
    lost: true
  - message: {from: n3, to: n5, type: raft/raft.VoteRequest, k: 1} # step 3; sent in step 1
    latency: 1ms
  - message: {from: n5, to: n3, type: raft/raft.VoteReply, k: 1} # step 13; sent in step 3
    latency: 228.800214ms
  - message: {from: n4, to: n1, type: raft/raft.VoteRequest, k: 1} # sent in step 10
    lost: true
  - message: {from: n4, to: n2, type: raft/raft.VoteRequest, k: 1} # sent in step 10
    lost: true
  - message: {from: n4, to: n3, type: raft/raft.VoteRequest, k: 1} # sent in step 10
    lost: true
  - message: {from: n4, to: n5, type: raft/raft.VoteRequest, k: 1} # sent in step 10
    lost: true
  - message: {from: n1, to: n2, type: raft/raft.VoteRequest, k: 1} # sent in step 8
    lost: true
  - message: {from: n1, to: n3, type: raft/raft.VoteRequest, k: 1} # sent in step 8
    lost: true
  - message: {from: n1, to: n4, type: raft/raft.VoteRequest, k: 1} # sent in step 8
    lost: true
  - message: {from: n1, to: n5, type: raft/raft.VoteRequest, k: 1} # sent in step 8
    lost: true
  - message: {from: n2, to: n3, type: raft/raft.VoteRequest, k: 1} # sent in step 12
    lost: true
  - message: {from: n2, to: n5, type: raft/raft.VoteRequest, k: 1} # sent in step 12
    lost: true
  - message: {from: n3, to: n1, type: raft/raft.Append, k: 1} # sent in step 13
    lost: true
  - message: {from: n3, to: n2, type: raft/raft.Append, k: 1} # sent in step 13
    lost: true
  - message: {from: n3, to: n4, type: raft/raft.Append, k: 1} # sent in step 13
    lost: true
  - message: {from: n3, to: n5, type: raft/raft.Append, k: 1} # sent in step 13
    lost: true
  - message: {from: n2, to: n3, type: raft/raft.Append, k: 1} # sent in step 21
    lost: true
  - message: {from: n2, to: n5, type: raft/raft.Append, k: 1} # sent in step 21
    lost: true
  - message: {from: n5, to: n1, type: raft/raft.VoteRequest, k: 1} # sent in step 27; only keeps its receiver idle
    lost: true
  - message: {from: n5, to: n2, type: raft/raft.VoteRequest, k: 1} # sent in step 27
    lost: true
  - message: {from: n5, to: n3, type: raft/raft.VoteRequest, k: 1} # step 31; sent in step 27
    latency: 1ms
  - message: {from: n5, to: n4, type: raft/raft.VoteRequest, k: 1} # sent in step 27
    lost: true
  - message: {from: n3, to: n5, type: raft/raft.VoteReply, k: 1} # sent in step 31
    lost: true
  - message: {from: n3, to: n4, type: raft/raft.VoteRequest, k: 2} # step 35; sent in step 33
    latency: 1ms
  - message: {from: n3, to: n5, type: raft/raft.VoteRequest, k: 2} # step 36; sent in step 33
    latency: 1.000001ms
  - message: {from: n4, to: n3, type: raft/raft.VoteReply, k: 1} # step 39; sent in step 35
    latency: 1ms
  - message: {from: n5, to: n3, type: raft/raft.VoteReply, k: 2} # step 40; sent in step 36
    latency: 1ms
workload: []
expect: {verdict: violated, properties: {raft.leader-completeness: violated, raft.state-machine-safety: violated}, causes: ["raft.leader-completeness: … leads term … without entry …, which … committed in term …", "raft.state-machine-safety: … have applied different entries up to … (of terms …)"], near: {broken: 3, of: 100, distinct: true}, original: found.yaml, hash: 7715117f702232fd, build: merged.exe, plan: 99839682921fc771}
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
