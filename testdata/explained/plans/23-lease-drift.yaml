version: 1
scenario: raft-lease
params: {nodes: 5, clients: 4, keys: 4, ops: 400, ppm: 200000, bound: 200000, heartbeat: 50ms, script: true, prevote: true, handover: 0s, batch: 64, window: 0, snapshots: 0, chunk: 65536, trailing: -1, changes: none, every: 200ms, mix: reads, pace: steady, scale: 1}
seed: 34
semantics: 5
min_chaos: 645.796651ms
calm: true
faults:
  - pause: {target: n3} # only keeps the node idle
    at: 300.169982ms
    for: 345.626669ms
  - clock_drift: {target: n5, ppm: -200000} # after step 9
    at: 304.000003ms
  - pause: {target: n5} # after step 25
    at: 368.500002ms
    for: 277.296648ms
overrides:
  - draw: {node: n1, kind: "raft/election timeout", k: 1} # at the start
    value: 329.881198ms
  - draw: {node: n4, kind: "raft/election timeout", k: 1} # at the start
    value: 329.796641ms
  - draw: {node: n5, kind: "raft/election timeout", k: 1} # at the start
    value: 300ms
  - draw: {node: c3, kind: think, op: 1, k: 1} # at the start
    value: 866.155µs
  - draw: {node: c3, kind: kind, op: 1, k: 1} # in step 1
    value: 5
  - sync: {node: n5, file: raft/log, k: 1} # in step 7
    latency: 500µs
  - sync: {node: n5, file: directory, k: 1} # in step 7
    latency: 500µs
  - sync: {node: n4, file: raft/log, k: 1} # in step 9
    latency: 500µs
  - sync: {node: n2, file: raft/log, k: 1} # in step 10
    latency: 500µs
  - sync: {node: n4, file: directory, k: 1} # in step 9
    latency: 500µs
  - sync: {node: n2, file: directory, k: 1} # in step 10
    latency: 500µs
  - sync: {node: n4, file: raft/log, k: 3} # in step 32
    latency: 500µs
  - sync: {node: n2, file: raft/log, k: 3} # in step 34
    latency: 500µs
  - sync: {node: n1, file: raft/log, k: 2} # in step 35
    latency: 500µs
  - sync: {node: n1, file: raft/log, k: 3} # in step 42
    latency: 500µs
  - message: {from: c3, to: n4, type: kv.Request, k: 1} # sent in step 1
    lost: true
  - message: {from: n5, to: n1, type: raft/raft.PreVoteRequest, k: 1} # sent in step 2
    lost: true
  - message: {from: n5, to: n2, type: raft/raft.PreVoteRequest, k: 1} # step 5; sent in step 2
    latency: 1.000001ms
  - message: {from: n5, to: n4, type: raft/raft.PreVoteRequest, k: 1} # step 4; sent in step 2
    latency: 1ms
  - message: {from: c3, to: n5, type: kv.Request, k: 1} # step 17; sent in step 3
    latency: 7.633852ms
  - message: {from: n4, to: n5, type: raft/raft.PreVoteReply, k: 1} # step 7; sent in step 4
    latency: 1.000002ms
  - message: {from: n2, to: n5, type: raft/raft.PreVoteReply, k: 1} # step 6; sent in step 5
    latency: 1ms
  - message: {from: n5, to: n1, type: raft/raft.VoteRequest, k: 1} # sent in step 7
    lost: true
  - message: {from: n5, to: n2, type: raft/raft.VoteRequest, k: 1} # step 10; sent in step 7
    latency: 1.000002ms
  - message: {from: n5, to: n4, type: raft/raft.VoteRequest, k: 1} # step 9; sent in step 7
    latency: 1ms
  - message: {from: n4, to: n5, type: raft/raft.VoteReply, k: 1} # step 13; sent in step 9
    latency: 1ms
  - message: {from: n2, to: n5, type: raft/raft.VoteReply, k: 1} # step 14; sent in step 10
    latency: 1ms
  - message: {from: n5, to: n4, type: raft/raft.Append, k: 1} # step 15; sent in step 14
    latency: 1ms
  - message: {from: n1, to: n5, type: raft/raft.AppendReply, k: 1} # sent in step 20
    lost: true
  - message: {from: n5, to: c3, type: kv.Reply, k: 1} # step 19; sent in step 17
    latency: 1ms
  - message: {from: c3, to: n5, type: kv.Request, k: 2} # step 47; sent in step 19
    latency: 58.999995ms
  - message: {from: c3, to: n1, type: kv.Request, k: 1} # sent in step 26
    lost: true
  - message: {from: n2, to: n1, type: raft/raft.PreVoteRequest, k: 1} # sent in step 27
    lost: true
  - message: {from: n2, to: n4, type: raft/raft.PreVoteRequest, k: 1} # sent in step 27
    lost: true
  - message: {from: n4, to: n1, type: raft/raft.PreVoteRequest, k: 1} # step 30; sent in step 28
    latency: 1.000001ms
  - message: {from: n4, to: n2, type: raft/raft.PreVoteRequest, k: 1} # step 29; sent in step 28
    latency: 1ms
  - message: {from: n1, to: n2, type: raft/raft.PreVoteRequest, k: 1} # not within the steps
    lost: true
  - message: {from: n1, to: n4, type: raft/raft.PreVoteRequest, k: 1} # not within the steps
    lost: true
  - message: {from: n2, to: n4, type: raft/raft.PreVoteReply, k: 1} # step 32; sent in step 29
    latency: 1.000002ms
  - message: {from: n1, to: n4, type: raft/raft.PreVoteReply, k: 1} # step 31; sent in step 30
    latency: 1ms
  - message: {from: n4, to: n1, type: raft/raft.VoteRequest, k: 1} # step 35; sent in step 32
    latency: 1.000001ms
  - message: {from: n4, to: n2, type: raft/raft.VoteRequest, k: 1} # step 34; sent in step 32
    latency: 1ms
  - message: {from: n2, to: n4, type: raft/raft.VoteReply, k: 1} # step 38; sent in step 34
    latency: 1ms
  - message: {from: n1, to: n4, type: raft/raft.VoteReply, k: 1} # step 39; sent in step 35
    latency: 1ms
  - message: {from: n4, to: n1, type: raft/raft.Append, k: 1} # step 42; sent in step 39
    latency: 2.500001ms
  - message: {from: n4, to: n2, type: raft/raft.Append, k: 1} # step 40; sent in step 39
    latency: 1ms
  - message: {from: n2, to: n4, type: raft/raft.AppendReply, k: 1} # step 45; sent in step 40
    latency: 1ms
  - message: {from: n1, to: n4, type: raft/raft.AppendReply, k: 1} # step 46; sent in step 42
    latency: 1ms
workload: {c1: 0, c2: 0, c3: 1, c4: 0} # each of these clients is ended after so many operations
expect: {verdict: violated, properties: {raft.read-is-current: violated}, causes: ["raft.read-is-current: … serves a read that misses a committed entry"], near: {broken: 0, of: 100, distinct: true}, futures: {broken: 7, of: 2358, distinct: true}, original: found.yaml, hash: 69cb18089fd8eee3, build: merged.exe, plan: e537dde332503830}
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
