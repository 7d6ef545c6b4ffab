version: 1
scenario: raft-lease
params: {nodes: 5, clients: 4, keys: 4, ops: 400, ppm: 200000, bound: 200000, heartbeat: 50ms, script: true, prevote: true, handover: 0s, batch: 64, window: 0, snapshots: 0, chunk: 65536, trailing: -1, changes: none, every: 200ms, mix: reads, pace: steady, scale: 1}
seed: 34
semantics: 6
min_chaos: 628.924381ms
calm: true
faults:
  - clock_drift: {target: n1, ppm: -200000} # after step 2
    at: 302.963583ms
  - pause: {target: n1} # after step 23
    at: 371.463584ms
    for: 250.960794ms
  - pause: {target: n5} # only keeps the node idle
    at: 620.601154ms
    for: 8.323227ms
overrides:
  - draw: {node: n1, kind: "raft/election timeout", k: 1} # at the start
    value: 302.963582ms
  - draw: {node: n2, kind: "raft/election timeout", k: 1} # at the start
    value: 323.624321ms
  - draw: {node: n3, kind: "raft/election timeout", k: 1} # at the start
    value: 323.585286ms
  - draw: {node: n4, kind: "raft/election timeout", k: 1} # at the start
    value: 309.96079ms
  - draw: {node: c3, kind: think, op: 1, k: 1} # at the start
    value: 14.191501ms
  - draw: {node: c3, kind: kind, op: 1, k: 1} # in step 1
    value: 0
  - sync: {node: n1, file: raft/log, k: 1} # in step 6
    latency: 500µs
  - sync: {node: n1, file: directory, k: 1} # in step 6
    latency: 500µs
  - sync: {node: n4, file: raft/log, k: 1} # in step 8
    latency: 500µs
  - sync: {node: n5, file: raft/log, k: 1} # in step 9
    latency: 500µs
  - sync: {node: n4, file: directory, k: 1} # in step 8
    latency: 500µs
  - sync: {node: n5, file: directory, k: 1} # in step 9
    latency: 500µs
  - sync: {node: n4, file: raft/log, k: 3} # in step 29
    latency: 500µs
  - sync: {node: n2, file: raft/log, k: 2} # in step 32
    latency: 500µs
  - sync: {node: n3, file: raft/log, k: 2} # in step 33
    latency: 500µs
  - sync: {node: n2, file: raft/log, k: 3} # in step 42
    latency: 500µs
  - message: {from: c3, to: n4, type: kv.Request, k: 1} # sent in step 1
    lost: true
  - message: {from: n1, to: n2, type: raft/raft.PreVoteRequest, k: 1} # sent in step 2
    lost: true
  - message: {from: n1, to: n3, type: raft/raft.PreVoteRequest, k: 1} # step 4; sent in step 2
    latency: 1.000001ms
  - message: {from: n1, to: n4, type: raft/raft.PreVoteRequest, k: 1} # sent in step 2
    lost: true
  - message: {from: n1, to: n5, type: raft/raft.PreVoteRequest, k: 1} # step 3; sent in step 2
    latency: 1ms
  - message: {from: n5, to: n1, type: raft/raft.PreVoteReply, k: 1} # step 6; sent in step 3
    latency: 1.000002ms
  - message: {from: n3, to: n1, type: raft/raft.PreVoteReply, k: 1} # step 5; sent in step 4
    latency: 1ms
  - message: {from: n1, to: n2, type: raft/raft.VoteRequest, k: 1} # sent in step 6
    lost: true
  - message: {from: n1, to: n3, type: raft/raft.VoteRequest, k: 1} # sent in step 6
    lost: true
  - message: {from: n1, to: n4, type: raft/raft.VoteRequest, k: 1} # step 8; sent in step 6
    latency: 1ms
  - message: {from: n1, to: n5, type: raft/raft.VoteRequest, k: 1} # step 9; sent in step 6
    latency: 1.000001ms
  - message: {from: n4, to: n1, type: raft/raft.VoteReply, k: 1} # step 12; sent in step 8
    latency: 1ms
  - message: {from: n5, to: n1, type: raft/raft.VoteReply, k: 1} # step 13; sent in step 9
    latency: 1ms
  - message: {from: n1, to: n4, type: raft/raft.Append, k: 1} # step 14; sent in step 13
    latency: 1.000001ms
  - message: {from: n1, to: n5, type: raft/raft.Append, k: 1} # sent in step 13; only keeps its receiver idle
    lost: true
  - message: {from: n4, to: n1, type: raft/raft.AppendReply, k: 1} # sent in step 14
    lost: true
  - message: {from: c3, to: n5, type: kv.Request, k: 1} # sent in step 17
    lost: true
  - message: {from: c3, to: n1, type: kv.Request, k: 1} # step 34; sent in step 24
    latency: 9.232878ms
  - message: {from: n4, to: n1, type: raft/raft.PreVoteRequest, k: 1} # sent in step 25
    lost: true
  - message: {from: n4, to: n2, type: raft/raft.PreVoteRequest, k: 1} # step 26; sent in step 25
    latency: 1ms
  - message: {from: n4, to: n3, type: raft/raft.PreVoteRequest, k: 1} # step 27; sent in step 25
    latency: 1.000001ms
  - message: {from: n2, to: n4, type: raft/raft.PreVoteReply, k: 1} # step 28; sent in step 26
    latency: 1ms
  - message: {from: n3, to: n4, type: raft/raft.PreVoteReply, k: 1} # step 29; sent in step 27
    latency: 1ms
  - message: {from: n4, to: n1, type: raft/raft.VoteRequest, k: 1} # sent in step 29
    lost: true
  - message: {from: n4, to: n2, type: raft/raft.VoteRequest, k: 1} # step 32; sent in step 29
    latency: 1ms
  - message: {from: n4, to: n3, type: raft/raft.VoteRequest, k: 1} # step 33; sent in step 29
    latency: 1.000001ms
  - message: {from: n1, to: n2, type: raft/raft.Append, k: 2} # sent in step 31
    lost: true
  - message: {from: n1, to: n3, type: raft/raft.Append, k: 2} # sent in step 31
    lost: true
  - message: {from: n1, to: n4, type: raft/raft.Append, k: 2} # sent in step 31
    lost: true
  - message: {from: n1, to: c3, type: kv.Reply, k: 1} # step 37; sent in step 34
    latency: 1ms
  - message: {from: n2, to: n4, type: raft/raft.VoteReply, k: 1} # step 38; sent in step 32
    latency: 1ms
  - message: {from: n3, to: n4, type: raft/raft.VoteReply, k: 1} # step 39; sent in step 33
    latency: 1ms
  - message: {from: c3, to: n1, type: kv.Request, k: 2} # step 47; sent in step 37
    latency: 4.500001ms
  - message: {from: n4, to: n2, type: raft/raft.Append, k: 1} # step 42; sent in step 39
    latency: 2.500001ms
  - message: {from: n4, to: n3, type: raft/raft.Append, k: 1} # step 40; sent in step 39
    latency: 1ms
  - message: {from: n3, to: n4, type: raft/raft.AppendReply, k: 1} # step 45; sent in step 40
    latency: 1ms
  - message: {from: n2, to: n4, type: raft/raft.AppendReply, k: 1} # step 46; sent in step 42
    latency: 1ms
workload: {c1: 0, c2: 0, c3: 1, c4: 0} # each of these clients is ended after so many operations
expect: {verdict: violated, properties: {raft.read-is-current: violated}, causes: ["raft.read-is-current: … serves a read that misses a committed entry"], near: {broken: 0, of: 100, distinct: true}, futures: {broken: 7, of: 2358, distinct: true}, original: found.yaml, hash: f50af267cb06f0a9, build: merged.exe, plan: 54c5f2cdc36902a0}
unpinned: # another run with this failure, for regression tests and simctl fixed
  params: {nodes: 5, clients: 2, keys: 4, ops: 400, ppm: 200000, bound: 200000, heartbeat: 50ms, script: true, prevote: true, handover: 0s, batch: 64, window: 0, snapshots: 0, chunk: 65536, trailing: -1, changes: none, every: 200ms, mix: reads, pace: steady, scale: 1}
  seed: 34
  calm: true
  faults:
    - isolate: {target: leader, was: n2}
      at: 998ms
      for: 1.1316s
    - isolate: {target: leader, was: n5}
      at: 2.8404s
      for: 420.6ms
    - clock_drift: {target: n2, ppm: 50000}
      at: 0s
    - clock_drift: {target: n3, ppm: -200000}
      at: 0s
    - clock_drift: {target: n5, ppm: -200000}
      at: 0s
  workload:
    - {op: c1#1, get: {key: k1}, at: 3.093389836s}
