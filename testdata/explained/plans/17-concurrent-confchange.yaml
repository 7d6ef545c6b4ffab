version: 1
scenario: raft-membership
params: {nodes: 5, clients: 1, keys: 4, ops: 200, reads: log, prevote: true, checkquorum: true, handover: 0s, batch: 64, window: 0, snapshots: 20, chunk: 65536, trailing: 0, every: 200ms, mix: all, pace: steady, scale: 1}
seed: 312
semantics: 6
min_chaos: 786.038965ms
calm: true
faults:
  - pause: {target: n4} # only keeps the node idle
    at: 209.389084ms
    for: 576.649881ms
  - pause: {target: n1} # after step 32
    at: 469.179983ms
    for: 316.858982ms
overrides:
  - draw: {node: n2, kind: "raft/election timeout", k: 1} # at the start
    value: 180.99408ms
  - draw: {node: n4, kind: "raft/election timeout", k: 1} # at the start
    value: 209.389084ms
  - draw: {node: n2, kind: "raft/election timeout", k: 3} # in step 5
    value: 185.094467ms
  - sync: {node: n2, file: raft/log, k: 1} # in step 5
    latency: 500µs
  - sync: {node: n2, file: directory, k: 1} # in step 5
    latency: 500µs
  - sync: {node: n3, file: raft/log, k: 1} # in step 7
    latency: 500µs
  - sync: {node: n3, file: directory, k: 1} # in step 7
    latency: 500µs
  - draw: {node: n2, kind: member, k: 6} # in step 26
    value: 0
  - draw: {node: n2, kind: member, k: 7} # in step 36
    value: 0
  - draw: {node: n2, kind: "several members", k: 2} # in step 36
    value: 0
  - draw: {node: n2, kind: "raft/election timeout", k: 4} # in step 37
    value: 171.015723ms
  - sync: {node: n2, file: raft/log, k: 7} # in step 42
    latency: 500µs
  - sync: {node: n5, file: raft/log, k: 1} # in step 44
    latency: 500µs
  - sync: {node: n5, file: directory, k: 1} # in step 44
    latency: 500µs
  - message: {from: n2, to: n1, type: raft/raft.PreVoteRequest, k: 1} # sent in step 1
    lost: true
  - message: {from: n2, to: n3, type: raft/raft.PreVoteRequest, k: 1} # step 4; sent in step 1
    latency: 23.529161ms
  - message: {from: n1, to: n2, type: raft/raft.PreVoteRequest, k: 1} # sent in step 2
    lost: true
  - message: {from: n1, to: n3, type: raft/raft.PreVoteRequest, k: 1} # sent in step 2
    lost: true
  - message: {from: n3, to: n2, type: raft/raft.PreVoteReply, k: 1} # step 5; sent in step 4
    latency: 1ms
  - message: {from: n2, to: n1, type: raft/raft.VoteRequest, k: 1} # sent in step 5
    lost: true
  - message: {from: n2, to: n3, type: raft/raft.VoteRequest, k: 1} # step 7; sent in step 5
    latency: 1ms
  - message: {from: n3, to: n2, type: raft/raft.VoteReply, k: 1} # step 9; sent in step 7
    latency: 1ms
  - message: {from: n3, to: n2, type: raft/raft.AppendReply, k: 1} # step 21; sent in step 12
    latency: 178.138498ms
  - message: {from: n1, to: n2, type: raft/raft.AppendReply, k: 1} # sent in step 11
    lost: true
  - message: {from: n2, to: n1, type: raft/raft.Append, k: 2} # sent in step 15
    lost: true
  - message: {from: n2, to: n3, type: raft/raft.Append, k: 2} # sent in step 15
    lost: true
  - message: {from: n2, to: n1, type: raft/raft.Append, k: 3} # sent in step 16
    lost: true
  - message: {from: n2, to: n3, type: raft/raft.Append, k: 3} # sent in step 16
    lost: true
  - message: {from: c1, to: n2, type: kv.Request, k: 1} # not within the steps
    lost: true
  - message: {from: n2, to: n1, type: raft/raft.Append, k: 4} # sent in step 17
    lost: true
  - message: {from: n2, to: n3, type: raft/raft.Append, k: 4} # sent in step 17
    lost: true
  - message: {from: n1, to: n2, type: raft/raft.PreVoteRequest, k: 2} # sent in step 19
    lost: true
  - message: {from: n1, to: n2, type: raft/raft.VoteRequest, k: 1} # sent in step 22
    lost: true
  - message: {from: n1, to: n2, type: raft/raft.Append, k: 1} # sent in step 29
    lost: true
  - message: {from: n1, to: n3, type: raft/raft.Append, k: 1} # sent in step 29
    lost: true
  - message: {from: n2, to: n3, type: raft/raft.Append, k: 5} # sent in step 26
    lost: true
  - message: {from: n2, to: n5, type: raft/raft.Append, k: 1} # sent in step 26
    lost: true
  - message: {from: n2, to: n1, type: raft/raft.Append, k: 5} # sent in step 27
    lost: true
  - message: {from: n2, to: n3, type: raft/raft.Append, k: 6} # sent in step 27
    lost: true
  - message: {from: n2, to: n5, type: raft/raft.Append, k: 2} # sent in step 27
    lost: true
  - message: {from: n1, to: n2, type: raft/raft.Append, k: 2} # sent in step 32
    lost: true
  - message: {from: n1, to: n3, type: raft/raft.Append, k: 2} # sent in step 32
    lost: true
  - message: {from: n2, to: n1, type: raft/raft.Append, k: 6} # sent in step 31
    lost: true
  - message: {from: n2, to: n3, type: raft/raft.Append, k: 7} # sent in step 31
    lost: true
  - message: {from: n2, to: n5, type: raft/raft.Append, k: 3} # sent in step 31
    lost: true
  - message: {from: n2, to: n3, type: raft/raft.Append, k: 8} # sent in step 33
    lost: true
  - message: {from: n2, to: n5, type: raft/raft.Append, k: 4} # sent in step 33
    lost: true
  - message: {from: n2, to: n3, type: raft/raft.Append, k: 9} # sent in step 34
    lost: true
  - message: {from: n2, to: n5, type: raft/raft.Append, k: 5} # sent in step 34
    lost: true
  - message: {from: n2, to: n5, type: raft/raft.Append, k: 6} # sent in step 36
    lost: true
  - message: {from: n3, to: n2, type: raft/raft.PreVoteRequest, k: 1} # sent in step 39
    lost: true
  - message: {from: c1, to: n3, type: kv.Request, k: 1} # not within the steps
    lost: true
  - message: {from: n2, to: n3, type: raft/raft.PreVoteRequest, k: 2} # sent in step 40; only keeps its receiver idle
    lost: true
  - message: {from: n2, to: n5, type: raft/raft.PreVoteRequest, k: 1} # step 41; sent in step 40
    latency: 1ms
  - message: {from: n5, to: n2, type: raft/raft.PreVoteReply, k: 1} # step 42; sent in step 41
    latency: 1ms
  - message: {from: n2, to: n5, type: raft/raft.VoteRequest, k: 1} # step 44; sent in step 42
    latency: 1ms
  - message: {from: n5, to: n2, type: raft/raft.VoteReply, k: 1} # step 46; sent in step 44
    latency: 1ms
workload: []
expect: {verdict: violated, properties: {raft.one-leader-per-term: violated}, causes: ["raft.one-leader-per-term: … became leader of term …, which already had the leader …"], near: {broken: 0, of: 100, distinct: true}, futures: {broken: 10, of: 2382, distinct: true, after: 314, hash: b5eb7f7369d83c95}, original: found.yaml, hash: ba824897cab6cf5d, build: merged.exe, plan: 2566a6250151e42b}
unpinned: # another run with this failure, for regression tests and simctl fixed
  params: {nodes: 5, clients: 1, keys: 4, ops: 200, reads: log, prevote: true, checkquorum: true, handover: 0s, batch: 64, window: 0, snapshots: 20, chunk: 65536, trailing: 0, every: 200ms, mix: all, pace: steady, scale: 1}
  seed: 312
  calm: true
  faults:
    - reorder: {ppm: 267351, window: 237ms}
      at: 53.2ms
      for: 2.004225718s
    - swizzle_clog: {target: minority, was: [n3, n4], step: 45.6ms}
      at: 140.7ms
      for: 136.4ms
    - clock_freeze: {target: leader, was: n2}
      at: 540ms
      for: 766.300718ms
    - delay: {extra: 135.8ms..160.3ms}
      at: 968.600718ms
      for: 1.058525s
    - partition: {target: minority, with: leader, was: [n2, n4]}
      at: 1.189100718s
      for: 1.240025s
    - flap: {down: 80.1ms, up: 321.5ms}
      at: 1.464100718s
      for: 1.271025s
    - swizzle_clog: {target: majority, was: [n1, n3, n5], step: 114.3ms}
      at: 2.390925718s
      for: 86ms
  workload:
    - {op: c1#1, delete: {key: k2}, at: 328.074108ms}
    - {op: c1#2, delete: {key: k3}, at: 391.479328ms}
    - {op: c1#3, get: {key: k4}, at: 459.987933ms}
    - {op: c1#4, get: {key: k2}, at: 709.309546ms}
    - {op: c1#5, cas: {key: k3, expect: c1#5}, at: 807.107642ms}
    - {op: c1#6, append: {key: k2}, at: 807.771044ms}
