version: 1
scenario: raft-membership
params: {nodes: 5, clients: 1, keys: 4, ops: 200, reads: log, prevote: true, checkquorum: true, handover: 0s, batch: 64, window: 0, snapshots: 20, chunk: 65536, trailing: 0, every: 200ms, mix: all, pace: steady, scale: 1}
seed: 312
semantics: 5
min_chaos: 1.248382458s
calm: true
faults:
  - pause: {target: n1} # only keeps the node idle
    at: 290ms
    for: 445.000002ms
  - pause: {target: n2} # after step 8
    at: 441.999999ms
    for: 2.000002ms
  - pause: {target: n2} # after step 14
    at: 494ms
    for: 241.000004ms
  - pause: {target: n2} # after step 23
    at: 785.000004ms
    for: 143.074105ms
  - pause: {target: n3} # after step 36
    at: 1.225500004s
    for: 22.882453ms
  - pause: {target: n1} # only keeps the node idle
    at: 1.227000005s
    for: 21.382453ms
overrides:
  - draw: {node: n1, kind: "raft/election timeout", k: 1} # at the start
    value: 290ms
  - draw: {node: n2, kind: "raft/election timeout", k: 1} # at the start
    value: 150ms
  - draw: {node: n3, kind: "raft/election timeout", k: 1} # at the start
    value: 290ms
  - draw: {node: n5, kind: "raft/election timeout", k: 1} # at the start
    value: 290ms
  - draw: {node: n2, kind: "raft/election timeout", k: 3} # in step 3
    value: 290ms
  - sync: {node: n2, file: raft/log, k: 1} # in step 3
    latency: 500µs
  - sync: {node: n2, file: directory, k: 1} # in step 3
    latency: 500µs
  - sync: {node: n3, file: raft/log, k: 1} # in step 5
    latency: 500µs
  - sync: {node: n3, file: directory, k: 1} # in step 5
    latency: 500µs
  - draw: {node: n5, kind: "raft/election timeout", k: 2} # in step 8
    value: 279.217993ms
  - draw: {node: n3, kind: "raft/election timeout", k: 2} # in step 9
    value: 290ms
  - sync: {node: n3, file: raft/log, k: 2} # in step 11
    latency: 500µs
  - draw: {node: n4, kind: "raft/election timeout", k: 3} # in step 14
    value: 288.582951ms
  - draw: {node: n5, kind: "raft/election timeout", k: 3} # in step 15
    value: 287.720959ms
  - draw: {node: n3, kind: "raft/election timeout", k: 3} # in step 16
    value: 214.155963ms
  - draw: {node: n1, kind: "raft/election timeout", k: 2} # in step 17
    value: 290ms
  - draw: {node: n2, kind: member, k: 6} # in step 21
    value: 0
  - draw: {node: n4, kind: "raft/election timeout", k: 4} # in step 23
    value: 254.720328ms
  - draw: {node: n5, kind: "raft/election timeout", k: 4} # in step 24
    value: 242.299821ms
  - draw: {node: n2, kind: member, k: 7} # in step 26
    value: 0
  - draw: {node: n2, kind: "several members", k: 2} # in step 26
    value: 0
  - draw: {node: n3, kind: "raft/election timeout", k: 4} # in step 27
    value: 290ms
  - sync: {node: n3, file: raft/log, k: 3} # in step 27
    latency: 500µs
  - sync: {node: n1, file: raft/log, k: 1} # in step 30
    latency: 500µs
  - sync: {node: n1, file: directory, k: 1} # in step 30
    latency: 500µs
  - sync: {node: n2, file: raft/log, k: 5} # in step 39
    latency: 500µs
  - sync: {node: n5, file: raft/log, k: 1} # in step 41
    latency: 500µs
  - sync: {node: n5, file: directory, k: 1} # in step 41
    latency: 500µs
  - message: {from: n2, to: n1, type: raft/raft.PreVoteRequest, k: 1} # sent in step 1
    lost: true
  - message: {from: n2, to: n3, type: raft/raft.PreVoteRequest, k: 1} # step 2; sent in step 1
    latency: 1ms
  - message: {from: n3, to: n2, type: raft/raft.PreVoteReply, k: 1} # step 3; sent in step 2
    latency: 1ms
  - message: {from: n2, to: n1, type: raft/raft.VoteRequest, k: 1} # sent in step 3
    lost: true
  - message: {from: n2, to: n3, type: raft/raft.VoteRequest, k: 1} # step 5; sent in step 3
    latency: 1ms
  - message: {from: n3, to: n2, type: raft/raft.VoteReply, k: 1} # step 10; sent in step 5
    latency: 286.999999ms
  - message: {from: c1, to: n2, type: kv.Request, k: 1} # not within the steps
    lost: true
  - message: {from: n3, to: n1, type: raft/raft.PreVoteRequest, k: 1} # step 18; sent in step 9
    latency: 291.000003ms
  - message: {from: n3, to: n2, type: raft/raft.PreVoteRequest, k: 1} # sent in step 9
    lost: true
  - message: {from: n2, to: n1, type: raft/raft.Append, k: 1} # sent in step 10
    lost: true
  - message: {from: n2, to: n3, type: raft/raft.Append, k: 1} # step 11; sent in step 10
    latency: 1ms
  - message: {from: n3, to: n2, type: raft/raft.AppendReply, k: 1} # step 19; sent in step 11
    latency: 48.499999ms
  - message: {from: c1, to: n3, type: kv.Request, k: 1} # not within the steps
    lost: true
  - message: {from: n3, to: n1, type: raft/raft.PreVoteRequest, k: 2} # sent in step 16
    lost: true
  - message: {from: n3, to: n2, type: raft/raft.PreVoteRequest, k: 2} # sent in step 16
    lost: true
  - message: {from: n1, to: n2, type: raft/raft.PreVoteRequest, k: 1} # sent in step 17
    lost: true
  - message: {from: n1, to: n3, type: raft/raft.PreVoteRequest, k: 1} # sent in step 17
    lost: true
  - message: {from: n1, to: n3, type: raft/raft.PreVoteReply, k: 1} # step 27; sent in step 18
    latency: 200.500002ms
  - message: {from: n2, to: n1, type: raft/raft.Append, k: 2} # sent in step 20
    lost: true
  - message: {from: n2, to: n3, type: raft/raft.Append, k: 2} # sent in step 20
    lost: true
  - message: {from: n2, to: n3, type: raft/raft.Append, k: 3} # sent in step 21
    lost: true
  - message: {from: n2, to: n5, type: raft/raft.Append, k: 1} # sent in step 21
    lost: true
  - message: {from: n2, to: n4, type: raft/raft.Append, k: 1} # sent in step 26
    lost: true
  - message: {from: c1, to: n4, type: kv.Request, k: 1} # not within the steps
    lost: true
  - message: {from: n2, to: n1, type: raft/raft.Append, k: 3} # sent in step 25
    lost: true
  - message: {from: n2, to: n3, type: raft/raft.Append, k: 4} # sent in step 25
    lost: true
  - message: {from: n2, to: n5, type: raft/raft.Append, k: 2} # sent in step 25
    lost: true
  - message: {from: n2, to: n4, type: raft/raft.Append, k: 2} # sent in step 32
    lost: true
  - message: {from: n2, to: n5, type: raft/raft.Append, k: 3} # sent in step 26
    lost: true
  - message: {from: n2, to: n4, type: raft/raft.Append, k: 3} # sent in step 43; only keeps its receiver idle
    lost: true
  - message: {from: n3, to: n1, type: raft/raft.VoteRequest, k: 1} # step 30; sent in step 27
    latency: 1ms
  - message: {from: n3, to: n2, type: raft/raft.VoteRequest, k: 1} # sent in step 27
    lost: true
  - message: {from: n1, to: n3, type: raft/raft.VoteReply, k: 1} # step 44; sent in step 30
    latency: 287.499999ms
  - message: {from: n2, to: n3, type: raft/raft.Append, k: 5} # sent in step 32
    lost: true
  - message: {from: n2, to: n5, type: raft/raft.Append, k: 4} # sent in step 32
    lost: true
  - message: {from: n2, to: n4, type: raft/raft.Append, k: 4} # not within the steps
    lost: true
  - message: {from: c1, to: n5, type: kv.Request, k: 1} # not within the steps
    lost: true
  - message: {from: n2, to: n5, type: raft/raft.PreVoteRequest, k: 1} # step 38; sent in step 37
    latency: 1ms
  - message: {from: n2, to: n4, type: raft/raft.PreVoteRequest, k: 1} # sent in step 37; only keeps its receiver idle
    lost: true
  - message: {from: n5, to: n2, type: raft/raft.PreVoteReply, k: 1} # step 39; sent in step 38
    latency: 1ms
  - message: {from: n2, to: n5, type: raft/raft.VoteRequest, k: 1} # step 41; sent in step 39
    latency: 1ms
  - message: {from: n5, to: n2, type: raft/raft.VoteReply, k: 1} # step 43; sent in step 41
    latency: 1ms
workload: []
expect: {verdict: violated, properties: {raft.one-leader-per-term: violated}, causes: ["raft.one-leader-per-term: … became leader of term …, which already had the leader …"], near: {broken: 0, of: 100, distinct: true}, futures: {broken: 10, of: 2382, distinct: true, after: 314, hash: b5eb7f7369d83c95}, original: found.yaml, hash: e6a488b6fb3b04e3, build: merged.exe, plan: ab6c5104de736e41}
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
