version: 1
scenario: raft-partial-prevote
params: {nodes: 5, clients: 1, keys: 1, ops: 200, partial: false, reads: log, batch: 64, window: 0, snapshots: 0, chunk: 65536, trailing: -1, mix: all, pace: steady}
seed: 6
semantics: 5
min_chaos: 1.65219781s
calm: true
faults:
  - pause: {target: n1} # after step 4
    at: 188.967681ms
    for: 111.032321ms
  - pause: {target: n5} # after step 4
    at: 255.440585ms
    for: 44.559416ms
  - pause: {target: n2} # after step 17
    at: 352.004041ms
    for: 203.436547ms
  - pause: {target: n3} # after step 26
    at: 579.999999ms
    for: 173.966023ms
  - pause: {target: n4} # only keeps the node idle
    at: 1.03s
    for: 622.19781ms
  - pause: {target: n1} # after step 75
    at: 1.308356364s
    for: 189.929307ms
  - pause: {target: n3} # only keeps the node idle
    at: 1.546854344s
    for: 103.343463ms
overrides:
  - draw: {node: n1, kind: "raft/election timeout", k: 1} # at the start
    value: 188.967682ms
  - draw: {node: n2, kind: "raft/election timeout", k: 1} # at the start
    value: 150ms
  - draw: {node: n3, kind: "raft/election timeout", k: 1} # at the start
    value: 290ms
  - draw: {node: n4, kind: "raft/election timeout", k: 1} # at the start
    value: 150ms
  - draw: {node: n5, kind: "raft/election timeout", k: 1} # at the start
    value: 255.440586ms
  - draw: {node: n2, kind: "raft/election timeout", k: 2} # in step 1
    value: 290ms
  - draw: {node: n4, kind: "raft/election timeout", k: 2} # in step 2
    value: 150ms
  - sync: {node: n2, file: raft/log, k: 1} # in step 1
    latency: 500µs
  - sync: {node: n4, file: raft/log, k: 1} # in step 2
    latency: 500µs
  - sync: {node: n2, file: directory, k: 1} # in step 1
    latency: 500µs
  - sync: {node: n4, file: directory, k: 1} # in step 2
    latency: 500µs
  - draw: {node: n3, kind: "raft/election timeout", k: 2} # in step 5
    value: 290ms
  - sync: {node: n3, file: raft/log, k: 1} # in step 5
    latency: 500µs
  - sync: {node: n3, file: directory, k: 1} # in step 5
    latency: 500µs
  - draw: {node: n4, kind: "raft/election timeout", k: 3} # in step 7
    value: 150ms
  - sync: {node: n4, file: raft/log, k: 2} # in step 7
    latency: 500µs
  - sync: {node: n5, file: raft/log, k: 1} # in step 8
    latency: 500µs
  - sync: {node: n1, file: raft/log, k: 1} # in step 9
    latency: 500µs
  - sync: {node: n5, file: directory, k: 1} # in step 8
    latency: 500µs
  - sync: {node: n1, file: directory, k: 1} # in step 9
    latency: 500µs
  - sync: {node: n2, file: raft/log, k: 2} # in step 14
    latency: 500µs
  - sync: {node: n1, file: raft/log, k: 2} # in step 16
    latency: 500µs
  - draw: {node: n4, kind: "raft/election timeout", k: 4} # in step 18
    value: 290ms
  - sync: {node: n4, file: raft/log, k: 3} # in step 18
    latency: 500µs
  - draw: {node: n1, kind: "raft/election timeout", k: 2} # in step 20
    value: 290ms
  - sync: {node: n1, file: raft/log, k: 3} # in step 20
    latency: 500µs
  - draw: {node: n5, kind: "raft/election timeout", k: 2} # in step 22
    value: 198.525433ms
  - draw: {node: n2, kind: "raft/election timeout", k: 3} # in step 24
    value: 237.425267ms
  - sync: {node: n5, file: raft/log, k: 2} # in step 22
    latency: 500µs
  - sync: {node: n2, file: raft/log, k: 3} # in step 24
    latency: 500µs
  - draw: {node: n4, kind: "raft/election timeout", k: 5} # in step 27
    value: 290ms
  - sync: {node: n4, file: raft/log, k: 4} # in step 27
    latency: 500µs
  - draw: {node: n5, kind: "raft/election timeout", k: 3} # in step 29
    value: 212.888323ms
  - sync: {node: n5, file: raft/log, k: 3} # in step 29
    latency: 500µs
  - sync: {node: n3, file: raft/log, k: 2} # in step 31
    latency: 500µs
  - sync: {node: n1, file: raft/log, k: 4} # in step 35
    latency: 500µs
  - sync: {node: n2, file: raft/log, k: 4} # in step 38
    latency: 500µs
  - sync: {node: n2, file: raft/log, k: 5} # in step 40
    latency: 500µs
  - draw: {node: n1, kind: "raft/election timeout", k: 3} # in step 44
    value: 151.234171ms
  - draw: {node: n1, kind: "raft/election timeout", k: 4} # in step 45
    value: 290ms
  - sync: {node: n1, file: raft/log, k: 5} # in step 45
    latency: 500µs
  - draw: {node: n5, kind: "raft/election timeout", k: 4} # in step 47
    value: 290ms
  - sync: {node: n5, file: raft/log, k: 4} # in step 47
    latency: 500µs
  - sync: {node: n2, file: raft/log, k: 6} # in step 48
    latency: 500µs
  - sync: {node: n3, file: raft/log, k: 3} # in step 49
    latency: 500µs
  - sync: {node: n1, file: raft/log, k: 6} # in step 54
    latency: 500µs
  - sync: {node: n2, file: raft/log, k: 7} # in step 56
    latency: 500µs
  - sync: {node: n2, file: raft/log, k: 8} # in step 58
    latency: 500µs
  - draw: {node: n1, kind: "raft/election timeout", k: 5} # in step 62
    value: 175.201065ms
  - draw: {node: n1, kind: "raft/election timeout", k: 6} # in step 63
    value: 290ms
  - sync: {node: n1, file: raft/log, k: 7} # in step 63
    latency: 500µs
  - sync: {node: n2, file: raft/log, k: 9} # in step 65
    latency: 500µs
  - draw: {node: n5, kind: "raft/election timeout", k: 5} # in step 68
    value: 290ms
  - sync: {node: n5, file: raft/log, k: 5} # in step 68
    latency: 500µs
  - sync: {node: n3, file: raft/log, k: 4} # in step 69
    latency: 500µs
  - sync: {node: n1, file: raft/log, k: 8} # in step 72
    latency: 500µs
  - sync: {node: n2, file: raft/log, k: 10} # in step 74
    latency: 500µs
  - draw: {node: n2, kind: "raft/election timeout", k: 4} # in step 76
    value: 290ms
  - sync: {node: n2, file: raft/log, k: 11} # in step 76
    latency: 500µs
  - draw: {node: n1, kind: "raft/election timeout", k: 7} # in step 79
    value: 150.410116ms
  - sync: {node: n1, file: raft/log, k: 9} # in step 79
    latency: 500µs
  - sync: {node: n5, file: raft/log, k: 6} # in step 81
    latency: 500µs
  - draw: {node: n1, kind: "raft/election timeout", k: 8} # in step 86
    value: 290ms
  - sync: {node: n1, file: raft/log, k: 10} # in step 86
    latency: 500µs
  - sync: {node: n2, file: raft/log, k: 12} # in step 88
    latency: 500µs
  - sync: {node: n3, file: raft/log, k: 5} # in step 90
    latency: 500µs
  - sync: {node: n3, file: raft/log, k: 6} # not within the steps
    latency: 500µs
  - sync: {node: n5, file: raft/log, k: 7} # in step 91
    latency: 500µs
  - message: {from: n2, to: n1, type: raft/raft.VoteRequest, k: 1} # step 9; sent in step 1
    latency: 37.967681ms
  - message: {from: n2, to: n3, type: raft/raft.VoteRequest, k: 1} # sent in step 1
    lost: true
  - message: {from: n2, to: n4, type: raft/raft.VoteRequest, k: 1} # sent in step 1
    lost: true
  - message: {from: n2, to: n5, type: raft/raft.VoteRequest, k: 1} # step 8; sent in step 1
    latency: 104.440585ms
  - message: {from: n4, to: n1, type: raft/raft.VoteRequest, k: 1} # sent in step 2
    lost: true
  - message: {from: n4, to: n2, type: raft/raft.VoteRequest, k: 1} # sent in step 2
    lost: true
  - message: {from: n4, to: n3, type: raft/raft.VoteRequest, k: 1} # sent in step 2
    lost: true
  - message: {from: n4, to: n5, type: raft/raft.VoteRequest, k: 1} # sent in step 2
    lost: true
  - message: {from: n3, to: n1, type: raft/raft.VoteRequest, k: 1} # sent in step 5
    lost: true
  - message: {from: n3, to: n2, type: raft/raft.VoteRequest, k: 1} # sent in step 5
    lost: true
  - message: {from: n3, to: n4, type: raft/raft.VoteRequest, k: 1} # sent in step 5
    lost: true
  - message: {from: n3, to: n5, type: raft/raft.VoteRequest, k: 1} # sent in step 5
    lost: true
  - message: {from: n4, to: n1, type: raft/raft.VoteRequest, k: 2} # sent in step 7
    lost: true
  - message: {from: n4, to: n2, type: raft/raft.VoteRequest, k: 2} # sent in step 7
    lost: true
  - message: {from: n4, to: n3, type: raft/raft.VoteRequest, k: 2} # sent in step 7
    lost: true
  - message: {from: n4, to: n5, type: raft/raft.VoteRequest, k: 2} # sent in step 7
    lost: true
  - message: {from: n5, to: n2, type: raft/raft.VoteReply, k: 1} # step 13; sent in step 8
    latency: 1.00202ms
  - message: {from: n1, to: n2, type: raft/raft.VoteReply, k: 1} # step 14; sent in step 9
    latency: 1.004039ms
  - message: {from: n2, to: n1, type: raft/raft.Append, k: 1} # step 16; sent in step 14
    latency: 1.00202ms
  - message: {from: n2, to: n3, type: raft/raft.Append, k: 1} # sent in step 14
    lost: true
  - message: {from: n2, to: n4, type: raft/raft.Append, k: 1} # sent in step 14
    lost: true
  - message: {from: n2, to: n5, type: raft/raft.Append, k: 1} # sent in step 14
    lost: true
  - message: {from: n1, to: n2, type: raft/raft.AppendReply, k: 1} # sent in step 16
    lost: true
  - message: {from: n4, to: n1, type: raft/raft.VoteRequest, k: 3} # sent in step 18
    lost: true
  - message: {from: n4, to: n2, type: raft/raft.VoteRequest, k: 3} # sent in step 18
    lost: true
  - message: {from: n4, to: n3, type: raft/raft.VoteRequest, k: 3} # sent in step 18
    lost: true
  - message: {from: n4, to: n5, type: raft/raft.VoteRequest, k: 3} # sent in step 18
    lost: true
  - message: {from: n1, to: n2, type: raft/raft.VoteRequest, k: 1} # step 24; sent in step 20
    latency: 62.968865ms
  - message: {from: n1, to: n3, type: raft/raft.VoteRequest, k: 1} # step 31; sent in step 20
    latency: 87.526256ms
  - message: {from: n1, to: n4, type: raft/raft.VoteRequest, k: 1} # sent in step 20
    lost: true
  - message: {from: n1, to: n5, type: raft/raft.VoteRequest, k: 1} # sent in step 20
    lost: true
  - message: {from: n2, to: n1, type: raft/raft.Append, k: 2} # sent in step 23
    lost: true
  - message: {from: n2, to: n3, type: raft/raft.Append, k: 2} # sent in step 23
    lost: true
  - message: {from: n2, to: n4, type: raft/raft.Append, k: 2} # sent in step 23
    lost: true
  - message: {from: n2, to: n5, type: raft/raft.Append, k: 2} # sent in step 23
    lost: true
  - message: {from: n5, to: n1, type: raft/raft.VoteRequest, k: 1} # sent in step 22
    lost: true
  - message: {from: n5, to: n2, type: raft/raft.VoteRequest, k: 1} # sent in step 22
    lost: true
  - message: {from: n5, to: n3, type: raft/raft.VoteRequest, k: 1} # sent in step 22
    lost: true
  - message: {from: n5, to: n4, type: raft/raft.VoteRequest, k: 1} # sent in step 22
    lost: true
  - message: {from: n2, to: n1, type: raft/raft.VoteReply, k: 1} # step 30; sent in step 24
    latency: 198.023413ms
  - message: {from: n4, to: n1, type: raft/raft.VoteRequest, k: 4} # sent in step 27
    lost: true
  - message: {from: n4, to: n2, type: raft/raft.VoteRequest, k: 4} # sent in step 27
    lost: true
  - message: {from: n4, to: n3, type: raft/raft.VoteRequest, k: 4} # sent in step 27
    lost: true
  - message: {from: n4, to: n5, type: raft/raft.VoteRequest, k: 4} # sent in step 27
    lost: true
  - message: {from: n5, to: n1, type: raft/raft.VoteRequest, k: 2} # sent in step 29
    lost: true
  - message: {from: n5, to: n2, type: raft/raft.VoteRequest, k: 2} # step 40; sent in step 29
    latency: 3.506061ms
  - message: {from: n5, to: n3, type: raft/raft.VoteRequest, k: 2} # sent in step 29
    lost: true
  - message: {from: n5, to: n4, type: raft/raft.VoteRequest, k: 2} # step 34; sent in step 29
    latency: 1.00202ms
  - message: {from: n3, to: n1, type: raft/raft.VoteReply, k: 1} # step 35; sent in step 31
    latency: 1.999999ms
  - message: {from: n4, to: n5, type: raft/raft.VoteReply, k: 1} # step 36; sent in step 34
    latency: 1.00202ms
  - message: {from: n1, to: n2, type: raft/raft.Append, k: 1} # step 38; sent in step 35
    latency: 1.00202ms
  - message: {from: n1, to: n3, type: raft/raft.Append, k: 1} # sent in step 35
    lost: true
  - message: {from: n1, to: n4, type: raft/raft.Append, k: 1} # sent in step 35; only keeps its receiver idle
    lost: true
  - message: {from: n1, to: n5, type: raft/raft.Append, k: 1} # sent in step 35
    lost: true
  - message: {from: n2, to: n1, type: raft/raft.AppendReply, k: 1} # sent in step 38
    lost: true
  - message: {from: n2, to: n5, type: raft/raft.VoteReply, k: 1} # sent in step 40
    lost: true
  - message: {from: n1, to: n2, type: raft/raft.Append, k: 2} # step 43; sent in step 42
    latency: 1.00202ms
  - message: {from: n1, to: n3, type: raft/raft.Append, k: 2} # sent in step 42
    lost: true
  - message: {from: n1, to: n4, type: raft/raft.Append, k: 2} # sent in step 42; only keeps its receiver idle
    lost: true
  - message: {from: n1, to: n5, type: raft/raft.Append, k: 2} # sent in step 42
    lost: true
  - message: {from: n2, to: n1, type: raft/raft.AppendReply, k: 2} # step 44; sent in step 43
    latency: 1.00202ms
  - message: {from: n1, to: n2, type: raft/raft.VoteRequest, k: 2} # step 48; sent in step 45
    latency: 6.650112ms
  - message: {from: n1, to: n3, type: raft/raft.VoteRequest, k: 2} # step 49; sent in step 45
    latency: 6.652132ms
  - message: {from: n1, to: n4, type: raft/raft.VoteRequest, k: 2} # sent in step 45; only keeps its receiver idle
    lost: true
  - message: {from: n1, to: n5, type: raft/raft.VoteRequest, k: 2} # sent in step 45
    lost: true
  - message: {from: n5, to: n1, type: raft/raft.VoteRequest, k: 3} # sent in step 47
    lost: true
  - message: {from: n5, to: n2, type: raft/raft.VoteRequest, k: 3} # step 58; sent in step 47
    latency: 2.510101ms
  - message: {from: n5, to: n3, type: raft/raft.VoteRequest, k: 3} # sent in step 47
    lost: true
  - message: {from: n5, to: n4, type: raft/raft.VoteRequest, k: 3} # sent in step 47; only keeps its receiver idle
    lost: true
  - message: {from: n2, to: n1, type: raft/raft.VoteReply, k: 2} # step 53; sent in step 48
    latency: 1.00202ms
  - message: {from: n3, to: n1, type: raft/raft.VoteReply, k: 2} # step 54; sent in step 49
    latency: 1.00202ms
  - message: {from: n1, to: n2, type: raft/raft.Append, k: 3} # step 56; sent in step 54
    latency: 1.00202ms
  - message: {from: n1, to: n3, type: raft/raft.Append, k: 3} # sent in step 54
    lost: true
  - message: {from: n1, to: n4, type: raft/raft.Append, k: 3} # sent in step 54; only keeps its receiver idle
    lost: true
  - message: {from: n1, to: n5, type: raft/raft.Append, k: 3} # sent in step 54
    lost: true
  - message: {from: n2, to: n1, type: raft/raft.AppendReply, k: 3} # sent in step 56
    lost: true
  - message: {from: n2, to: n5, type: raft/raft.VoteReply, k: 2} # sent in step 58
    lost: true
  - message: {from: n1, to: n2, type: raft/raft.Append, k: 4} # step 61; sent in step 60
    latency: 1.00202ms
  - message: {from: n1, to: n3, type: raft/raft.Append, k: 4} # sent in step 60
    lost: true
  - message: {from: n1, to: n4, type: raft/raft.Append, k: 4} # sent in step 60; only keeps its receiver idle
    lost: true
  - message: {from: n1, to: n5, type: raft/raft.Append, k: 4} # sent in step 60
    lost: true
  - message: {from: n2, to: n1, type: raft/raft.AppendReply, k: 4} # step 62; sent in step 61
    latency: 1.00202ms
  - message: {from: n1, to: n3, type: raft/raft.VoteRequest, k: 3} # step 69; sent in step 63
    latency: 60.790855ms
  - message: {from: n1, to: n5, type: raft/raft.VoteRequest, k: 3} # sent in step 63
    lost: true
  - message: {from: n5, to: n1, type: raft/raft.VoteRequest, k: 4} # sent in step 68
    lost: true
  - message: {from: n5, to: n2, type: raft/raft.VoteRequest, k: 4} # sent in step 68
    lost: true
  - message: {from: n5, to: n3, type: raft/raft.VoteRequest, k: 4} # sent in step 68
    lost: true
  - message: {from: n3, to: n1, type: raft/raft.VoteReply, k: 3} # step 72; sent in step 69
    latency: 1.00202ms
  - message: {from: n1, to: n2, type: raft/raft.Append, k: 5} # step 74; sent in step 72
    latency: 1.00202ms
  - message: {from: n1, to: n3, type: raft/raft.Append, k: 5} # sent in step 72
    lost: true
  - message: {from: n1, to: n5, type: raft/raft.Append, k: 5} # sent in step 72
    lost: true
  - message: {from: n2, to: n1, type: raft/raft.AppendReply, k: 5} # sent in step 74
    lost: true
  - message: {from: n2, to: n1, type: raft/raft.VoteRequest, k: 2} # step 79; sent in step 76
    latency: 1.002021ms
  - message: {from: n2, to: n3, type: raft/raft.VoteRequest, k: 2} # sent in step 76
    lost: true
  - message: {from: n1, to: n2, type: raft/raft.Append, k: 6} # sent in step 78
    lost: true
  - message: {from: n1, to: n5, type: raft/raft.Append, k: 6} # sent in step 78
    lost: true
  - message: {from: n1, to: n2, type: raft/raft.VoteReply, k: 2} # step 88; sent in step 79
    latency: 150.410117ms
  - message: {from: n1, to: n3, type: raft/raft.VoteRequest, k: 4} # step 90; sent in step 86
    latency: 1.50202ms
  - message: {from: n1, to: n5, type: raft/raft.VoteRequest, k: 4} # step 91; sent in step 86
    latency: 1.502021ms
  - message: {from: n3, to: n1, type: raft/raft.VoteReply, k: 4} # step 94; sent in step 90
    latency: 1ms
  - message: {from: n5, to: n1, type: raft/raft.VoteReply, k: 1} # step 95; sent in step 91
    latency: 1ms
workload: []
expect: {verdict: violated, properties: {lasting-leader: violated}, causes: ["lasting-leader: … leads term …, the sixth leader since the links failed, although every server reaches a majority"], near: {broken: 99, of: 100, distinct: true}, original: found.yaml, hash: c94620307e980f21, build: merged.exe, plan: 90e4e2d08d8bdf17}
unpinned: # another run with this failure, for regression tests and simctl fixed
  params: {nodes: 5, clients: 1, keys: 1, ops: 200, partial: false, reads: log, batch: 64, window: 0, snapshots: 0, chunk: 65536, trailing: -1, mix: all, pace: steady}
  seed: 6
  calm: true
  faults:
    - majorities_ring: {}
      at: 0s
      for: 4s
  workload: []
