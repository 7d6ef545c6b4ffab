version: 1
scenario: raft
params: {nodes: 5, clients: 1, keys: 4, ops: 200, partial: false, reads: log, prevote: false, checkquorum: false, handover: 0s, batch: 64, window: 0, snapshots: 0, chunk: 65536, trailing: -1, changes: none, every: 200ms, mix: all, pace: steady, scale: 1}
seed: 9
semantics: 6
min_chaos: 709.77404ms
calm: true
faults: []
overrides:
  - draw: {node: n1, kind: "raft/election timeout", k: 1} # at the start
    value: 196.84759ms
  - draw: {node: n3, kind: "raft/election timeout", k: 1} # at the start
    value: 224.220785ms
  - draw: {node: n5, kind: "raft/election timeout", k: 1} # at the start
    value: 258.621764ms
  - sync: {node: n1, file: raft/log, k: 1} # in step 1
    latency: 500µs
  - sync: {node: n1, file: directory, k: 1} # in step 1
    latency: 500µs
  - draw: {node: n4, kind: "raft/election timeout", k: 2} # in step 8
    value: 249.353064ms
  - draw: {node: n3, kind: "raft/election timeout", k: 2} # in step 14
    value: 215.885852ms
  - sync: {node: n3, file: raft/log, k: 2} # in step 14
    latency: 500µs
  - sync: {node: n4, file: raft/log, k: 2} # in step 16
    latency: 500µs
  - draw: {node: n2, kind: "raft/election timeout", k: 2} # in step 21
    value: 256.035436ms
  - sync: {node: n2, file: raft/log, k: 2} # in step 21
    latency: 500µs
  - draw: {node: n1, kind: "raft/election timeout", k: 3} # in step 23
    value: 244.909323ms
  - sync: {node: n1, file: raft/log, k: 4} # in step 33
    latency: 500µs
  - sync: {node: n2, file: raft/log, k: 3} # in step 35
    latency: 500µs
  - sync: {node: n5, file: raft/log, k: 4} # in step 36
    latency: 500µs
  - message: {from: n1, to: n2, type: raft/raft.VoteRequest, k: 1} # step 3; sent in step 1
    latency: 1.00202ms
  - message: {from: n1, to: n3, type: raft/raft.VoteRequest, k: 1} # step 5; sent in step 1
    latency: 21.825872ms
  - message: {from: n1, to: n4, type: raft/raft.VoteRequest, k: 1} # sent in step 1
    lost: true
  - message: {from: n1, to: n5, type: raft/raft.VoteRequest, k: 1} # sent in step 1
    lost: true
  - message: {from: n2, to: n1, type: raft/raft.VoteReply, k: 1} # step 12; sent in step 3
    latency: 212.011066ms
  - message: {from: n4, to: n1, type: raft/raft.VoteRequest, k: 1} # sent in step 8
    lost: true
  - message: {from: n4, to: n2, type: raft/raft.VoteRequest, k: 1} # sent in step 8
    lost: true
  - message: {from: n4, to: n3, type: raft/raft.VoteRequest, k: 1} # sent in step 8
    lost: true
  - message: {from: n4, to: n5, type: raft/raft.VoteRequest, k: 1} # sent in step 8
    lost: true
  - message: {from: n5, to: n1, type: raft/raft.VoteRequest, k: 1} # sent in step 10
    lost: true
  - message: {from: n5, to: n2, type: raft/raft.VoteRequest, k: 1} # sent in step 10
    lost: true
  - message: {from: n5, to: n3, type: raft/raft.VoteRequest, k: 1} # sent in step 10
    lost: true
  - message: {from: n5, to: n4, type: raft/raft.VoteRequest, k: 1} # sent in step 10
    lost: true
  - message: {from: n1, to: n2, type: raft/raft.Append, k: 1} # sent in step 12
    lost: true
  - message: {from: n1, to: n3, type: raft/raft.Append, k: 1} # sent in step 12
    lost: true
  - message: {from: n1, to: n4, type: raft/raft.Append, k: 1} # sent in step 12
    lost: true
  - message: {from: n1, to: n5, type: raft/raft.Append, k: 1} # sent in step 12
    lost: true
  - message: {from: n3, to: n1, type: raft/raft.VoteRequest, k: 1} # sent in step 14
    lost: true
  - message: {from: n3, to: n2, type: raft/raft.VoteRequest, k: 1} # sent in step 14
    lost: true
  - message: {from: n3, to: n4, type: raft/raft.VoteRequest, k: 1} # step 16; sent in step 14
    latency: 1.002021ms
  - message: {from: n4, to: n3, type: raft/raft.VoteReply, k: 1} # step 25; sent in step 16
    latency: 213.881811ms
  - message: {from: n2, to: n1, type: raft/raft.VoteRequest, k: 1} # step 23; sent in step 21
    latency: 1.00202ms
  - message: {from: n2, to: n3, type: raft/raft.VoteRequest, k: 1} # sent in step 21
    lost: true
  - message: {from: n2, to: n4, type: raft/raft.VoteRequest, k: 1} # sent in step 21
    lost: true
  - message: {from: n2, to: n5, type: raft/raft.VoteRequest, k: 1} # sent in step 21
    lost: true
  - message: {from: n1, to: n2, type: raft/raft.VoteReply, k: 1} # sent in step 23
    lost: true
  - message: {from: n3, to: n1, type: raft/raft.Append, k: 1} # sent in step 25
    lost: true
  - message: {from: n3, to: n2, type: raft/raft.Append, k: 1} # sent in step 25
    lost: true
  - message: {from: n1, to: n2, type: raft/raft.VoteRequest, k: 2} # step 35; sent in step 33
    latency: 1.00202ms
  - message: {from: n1, to: n5, type: raft/raft.VoteRequest, k: 2} # step 36; sent in step 33
    latency: 1.002021ms
  - message: {from: n2, to: n1, type: raft/raft.VoteReply, k: 2} # step 40; sent in step 35
    latency: 1.00404ms
  - message: {from: n5, to: n1, type: raft/raft.VoteReply, k: 1} # step 39; sent in step 36
    latency: 1.002019ms
workload: []
expect: {verdict: violated, properties: {raft.leader-completeness: violated, progress: unknown, panic: violated}, causes: ["raft.leader-completeness: … leads term … without entry …, which … committed in term …", "panic: raft: a leader overwrites a committed entry, in raft.(*Node).merge, called by raft.(*Node).answer"], near: {broken: 3, of: 100, distinct: true}, original: found.yaml, hash: fcb10ed003dd89c0, build: merged.exe, plan: 1dd81e51a332da42}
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
