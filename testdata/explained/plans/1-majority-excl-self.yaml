version: 1
scenario: raft
params: {nodes: 5, clients: 1, keys: 1, ops: 200, partial: true, reads: index, prevote: false, checkquorum: false, handover: 0s, batch: 1, window: 0, snapshots: 0, chunk: 65536, trailing: 0, changes: any, every: 30ms, mix: appends, pace: sparse, scale: 1}
seed: 1
semantics: 6
min_chaos: 439.097923ms
calm: true
faults:
  - pause: {target: n4} # only keeps the node idle
    at: 197.294003ms
    for: 241.80392ms
  - pause: {target: n1} # after step 26
    at: 255.679659ms
    for: 183.418264ms
overrides:
  - draw: {node: n1, kind: "raft/election timeout", k: 1} # at the start
    value: 161.675619ms
  - draw: {node: n3, kind: "raft/election timeout", k: 1} # at the start
    value: 238.912203ms
  - sync: {node: n1, file: raft/log, k: 1} # in step 1
    latency: 500µs
  - sync: {node: n1, file: directory, k: 1} # in step 1
    latency: 500µs
  - sync: {node: n3, file: raft/log, k: 1} # in step 3
    latency: 500µs
  - sync: {node: n3, file: directory, k: 1} # in step 3
    latency: 500µs
  - draw: {node: n1, kind: learner, k: 1} # in step 13
    value: 1
  - draw: {node: n1, kind: member, k: 2} # in step 22
    value: 2
  - draw: {node: n1, kind: learner, k: 2} # in step 22
    value: 1
  - sync: {node: n3, file: raft/log, k: 4} # in step 28
    latency: 500µs
  - sync: {node: n5, file: raft/log, k: 1} # in step 30
    latency: 500µs
  - sync: {node: n5, file: directory, k: 1} # in step 30
    latency: 500µs
  - message: {from: n1, to: n2, type: raft/raft.VoteRequest, k: 1} # sent in step 1
    lost: true
  - message: {from: n1, to: n3, type: raft/raft.VoteRequest, k: 1} # step 3; sent in step 1
    latency: 1.00202ms
  - message: {from: n3, to: n1, type: raft/raft.VoteReply, k: 1} # step 5; sent in step 3
    latency: 1.00202ms
  - message: {from: n1, to: n3, type: raft/raft.Append, k: 2} # step 14; sent in step 13
    latency: 1.00202ms
  - message: {from: n1, to: n5, type: raft/raft.Append, k: 1} # sent in step 13
    lost: true
  - message: {from: n1, to: n2, type: raft/raft.Append, k: 3} # sent in step 21
    lost: true
  - message: {from: n1, to: n3, type: raft/raft.Append, k: 3} # sent in step 21
    lost: true
  - message: {from: n1, to: n5, type: raft/raft.Append, k: 2} # sent in step 21
    lost: true
  - message: {from: n1, to: n5, type: raft/raft.Append, k: 3} # sent in step 22
    lost: true
  - message: {from: n3, to: n5, type: raft/raft.VoteRequest, k: 1} # step 30; sent in step 28
    latency: 1.00202ms
  - message: {from: n5, to: n3, type: raft/raft.VoteReply, k: 1} # step 32; sent in step 30
    latency: 1.00202ms
workload: []
expect: {verdict: violated, properties: {raft.leader-completeness: violated}, causes: ["raft.leader-completeness: … leads term … without entry …, which … committed in term …"], near: {broken: 7, of: 100, distinct: true}, original: found.yaml, hash: 02c310093f90fded, build: merged.exe, plan: a9e040e085e44e2e}
unpinned: # another run with this failure, for regression tests and simctl fixed
  params: {nodes: 5, clients: 1, keys: 1, ops: 200, partial: true, reads: index, prevote: false, checkquorum: false, handover: 0s, batch: 1, window: 0, snapshots: 0, chunk: 65536, trailing: 0, changes: any, every: 30ms, mix: appends, pace: sparse, scale: 1}
  seed: 1
  calm: true
  faults:
    - partition_one_way: {target: [n1, n3], way: out, peers: [n2, n4, n5]}
      at: 140ms
      for: 200ms
    - hold: {target: [n1, n2], peers: [n3, n4, n5]}
      at: 380ms
      for: 270ms
  workload: []
