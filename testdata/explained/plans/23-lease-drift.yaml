version: 1
scenario: raft-lease
params: {nodes: 5, clients: 4, keys: 4, ops: 400, ppm: 200000, bound: 200000, heartbeat: 50ms, script: true, prevote: true, handover: 0s, batch: 64, window: 0, snapshots: 0, chunk: 65536, trailing: -1, changes: none, every: 200ms, mix: reads, pace: steady, scale: 1}
seed: 34
semantics: 6
min_chaos: 619.765815ms
calm: true
faults:
  - clock_drift: {target: n2, ppm: -200000} # after step 2
    at: 301.238486ms
  - pause: {target: n2} # after step 24
    at: 369.738488ms
    for: 241.02732ms
overrides:
  - draw: {node: n1, kind: "raft/election timeout", k: 1} # at the start
    value: 312.043186ms
  - draw: {node: n2, kind: "raft/election timeout", k: 1} # at the start
    value: 301.238485ms
  - draw: {node: n3, kind: "raft/election timeout", k: 1} # at the start
    value: 329.681239ms
  - draw: {node: n4, kind: "raft/election timeout", k: 1} # at the start
    value: 327.957013ms
  - draw: {node: n5, kind: "raft/election timeout", k: 1} # at the start
    value: 301.635838ms
  - draw: {node: c3, kind: think, op: 1, k: 1} # at the start
    value: 18.029918ms
  - draw: {node: c3, kind: kind, op: 1, k: 1} # in step 1
    value: 0
  - draw: {node: n5, kind: "raft/election timeout", k: 2} # in step 3
    value: 300.527317ms
  - sync: {node: n2, file: raft/log, k: 1} # in step 7
    latency: 500µs
  - sync: {node: n2, file: directory, k: 1} # in step 7
    latency: 500µs
  - sync: {node: n5, file: raft/log, k: 1} # in step 9
    latency: 500µs
  - sync: {node: n3, file: raft/log, k: 1} # in step 10
    latency: 500µs
  - sync: {node: n4, file: raft/log, k: 1} # in step 15
    latency: 500µs
  - sync: {node: n5, file: raft/log, k: 3} # in step 31
    latency: 500µs
  - sync: {node: n4, file: raft/log, k: 2} # in step 33
    latency: 500µs
  - sync: {node: n3, file: raft/log, k: 2} # in step 34
    latency: 500µs
  - sync: {node: n4, file: raft/log, k: 3} # in step 39
    latency: 500µs
  - sync: {node: n3, file: raft/log, k: 3} # in step 44
    latency: 500µs
  - message: {from: c3, to: n4, type: kv.Request, k: 1} # step 18; sent in step 1
    latency: 292.208572ms
  - message: {from: n2, to: n1, type: raft/raft.PreVoteRequest, k: 1} # sent in step 2
    lost: true
  - message: {from: n2, to: n3, type: raft/raft.PreVoteRequest, k: 1} # sent in step 2
    lost: true
  - message: {from: n2, to: n4, type: raft/raft.PreVoteRequest, k: 1} # step 5; sent in step 2
    latency: 1.000001ms
  - message: {from: n2, to: n5, type: raft/raft.PreVoteRequest, k: 1} # step 4; sent in step 2
    latency: 1ms
  - message: {from: n5, to: n1, type: raft/raft.PreVoteRequest, k: 1} # sent in step 3
    lost: true
  - message: {from: n5, to: n2, type: raft/raft.PreVoteRequest, k: 1} # sent in step 3
    lost: true
  - message: {from: n5, to: n3, type: raft/raft.PreVoteRequest, k: 1} # sent in step 3
    lost: true
  - message: {from: n5, to: n4, type: raft/raft.PreVoteRequest, k: 1} # sent in step 3
    lost: true
  - message: {from: n5, to: n2, type: raft/raft.PreVoteReply, k: 1} # step 7; sent in step 4
    latency: 1.000002ms
  - message: {from: n4, to: n2, type: raft/raft.PreVoteReply, k: 1} # step 6; sent in step 5
    latency: 1ms
  - message: {from: n2, to: n1, type: raft/raft.VoteRequest, k: 1} # sent in step 7
    lost: true
  - message: {from: n2, to: n3, type: raft/raft.VoteRequest, k: 1} # step 10; sent in step 7
    latency: 1.000001ms
  - message: {from: n2, to: n4, type: raft/raft.VoteRequest, k: 1} # sent in step 7
    lost: true
  - message: {from: n2, to: n5, type: raft/raft.VoteRequest, k: 1} # step 9; sent in step 7
    latency: 1ms
  - message: {from: n5, to: n2, type: raft/raft.VoteReply, k: 1} # step 14; sent in step 9
    latency: 1.000002ms
  - message: {from: n3, to: n2, type: raft/raft.VoteReply, k: 1} # step 13; sent in step 10
    latency: 1ms
  - message: {from: n2, to: n1, type: raft/raft.Append, k: 1} # sent in step 14
    lost: true
  - message: {from: n2, to: n3, type: raft/raft.Append, k: 1} # sent in step 14
    lost: true
  - message: {from: n2, to: n4, type: raft/raft.Append, k: 1} # step 15; sent in step 14
    latency: 1ms
  - message: {from: n2, to: n5, type: raft/raft.Append, k: 1} # step 16; sent in step 14
    latency: 1.000001ms
  - message: {from: n4, to: c3, type: kv.Reply, k: 1} # step 22; sent in step 18
    latency: 1ms
  - message: {from: c3, to: n2, type: kv.Request, k: 1} # step 48; sent in step 22
    latency: 308.527324ms
  - message: {from: n1, to: n2, type: raft/raft.PreVoteRequest, k: 1} # sent in step 21
    lost: true
  - message: {from: n1, to: n3, type: raft/raft.PreVoteRequest, k: 1} # sent in step 21
    lost: true
  - message: {from: n1, to: n4, type: raft/raft.PreVoteRequest, k: 1} # sent in step 21
    lost: true
  - message: {from: n1, to: n5, type: raft/raft.PreVoteRequest, k: 1} # sent in step 21
    lost: true
  - message: {from: n5, to: n1, type: raft/raft.PreVoteRequest, k: 2} # sent in step 25; only keeps its receiver idle
    lost: true
  - message: {from: n5, to: n2, type: raft/raft.PreVoteRequest, k: 2} # sent in step 25
    lost: true
  - message: {from: n5, to: n3, type: raft/raft.PreVoteRequest, k: 2} # step 29; sent in step 25
    latency: 2.000002ms
  - message: {from: n5, to: n4, type: raft/raft.PreVoteRequest, k: 2} # step 27; sent in step 25
    latency: 1ms
  - message: {from: n4, to: n5, type: raft/raft.PreVoteReply, k: 1} # step 28; sent in step 27
    latency: 1ms
  - message: {from: n2, to: n1, type: raft/raft.Append, k: 2} # sent in step 26; only keeps its receiver idle
    lost: true
  - message: {from: n2, to: n3, type: raft/raft.Append, k: 2} # sent in step 26
    lost: true
  - message: {from: n2, to: n4, type: raft/raft.Append, k: 2} # sent in step 26
    lost: true
  - message: {from: n2, to: n5, type: raft/raft.Append, k: 2} # sent in step 26
    lost: true
  - message: {from: n3, to: n5, type: raft/raft.PreVoteReply, k: 1} # step 31; sent in step 29
    latency: 1ms
  - message: {from: c3, to: n3, type: kv.Request, k: 1} # sent in step 30
    lost: true
  - message: {from: n5, to: n1, type: raft/raft.VoteRequest, k: 1} # sent in step 31; only keeps its receiver idle
    lost: true
  - message: {from: n5, to: n2, type: raft/raft.VoteRequest, k: 1} # sent in step 31
    lost: true
  - message: {from: n5, to: n3, type: raft/raft.VoteRequest, k: 1} # step 34; sent in step 31
    latency: 1.000001ms
  - message: {from: n5, to: n4, type: raft/raft.VoteRequest, k: 1} # step 33; sent in step 31
    latency: 1ms
  - message: {from: n4, to: n5, type: raft/raft.VoteReply, k: 1} # step 38; sent in step 33
    latency: 1.000002ms
  - message: {from: n3, to: n5, type: raft/raft.VoteReply, k: 1} # step 37; sent in step 34
    latency: 1ms
  - message: {from: n5, to: n3, type: raft/raft.Append, k: 1} # step 41; sent in step 38
    latency: 1.500001ms
  - message: {from: n5, to: n4, type: raft/raft.Append, k: 1} # step 39; sent in step 38
    latency: 1ms
  - message: {from: n4, to: n5, type: raft/raft.AppendReply, k: 1} # step 47; sent in step 39
    latency: 3.500002ms
  - message: {from: n3, to: n5, type: raft/raft.AppendReply, k: 1} # step 43; sent in step 41
    latency: 1ms
  - message: {from: n5, to: n3, type: raft/raft.Append, k: 2} # step 44; sent in step 43
    latency: 1ms
  - message: {from: n3, to: n5, type: raft/raft.AppendReply, k: 2} # step 46; sent in step 44
    latency: 1ms
workload: {c1: 0, c2: 0, c3: 1, c4: 0} # each of these clients is ended after so many operations
expect: {verdict: violated, properties: {raft.read-is-current: violated}, causes: ["raft.read-is-current: … serves a read that misses a committed entry"], near: {broken: 0, of: 100, distinct: true}, futures: {broken: 7, of: 2358, distinct: true}, original: found.yaml, hash: 6eb4a5d80a9dedcb, build: merged.exe, plan: 7b5c357907b5adcb}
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
