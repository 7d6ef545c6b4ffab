version: 1
scenario: raft-partial-prevote
params: {nodes: 5, clients: 1, keys: 1, ops: 1, partial: false, reads: log, batch: 1, window: 0, snapshots: 0, chunk: 1, trailing: -1, mix: all, pace: steady}
seed: 20
semantics: 6
min_chaos: 1.663484427s
calm: true
faults:
  - pause: {target: n4} # only keeps the node idle
    at: 171.898013ms
    for: 338.038138ms
  - pause: {target: n1} # after step 15
    at: 275.241724ms
    for: 236.194429ms
  - pause: {target: n2} # after step 32
    at: 562.436152ms
    for: 254.935173ms
  - pause: {target: n5} # after step 34
    at: 640.80269ms
    for: 828.942013ms
  - pause: {target: n3} # after step 46
    at: 904.654489ms
    for: 184.431572ms
  - pause: {target: n4} # only keeps the node idle
    at: 1.262147671s
    for: 401.336756ms
  - pause: {target: n1} # only keeps the node idle
    at: 1.521744704s
    for: 141.739723ms
overrides:
  - draw: {node: n1, kind: "raft/election timeout", k: 1} # at the start
    value: 221.235665ms
  - draw: {node: n2, kind: "raft/election timeout", k: 1} # at the start
    value: 238.320164ms
  - draw: {node: n3, kind: "raft/election timeout", k: 1} # at the start
    value: 285.660016ms
  - draw: {node: n4, kind: "raft/election timeout", k: 1} # at the start
    value: 171.898013ms
  - draw: {node: n5, kind: "raft/election timeout", k: 1} # at the start
    value: 210.601697ms
  - draw: {node: n5, kind: "raft/election timeout", k: 2} # in step 1
    value: 262.075397ms
  - sync: {node: n5, file: raft/log, k: 1} # in step 1
    latency: 500µs
  - sync: {node: n5, file: directory, k: 1} # in step 1
    latency: 500µs
  - draw: {node: n1, kind: "raft/election timeout", k: 2} # in step 3
    value: 183.90059ms
  - sync: {node: n1, file: raft/log, k: 1} # in step 3
    latency: 500µs
  - sync: {node: n1, file: directory, k: 1} # in step 3
    latency: 500µs
  - sync: {node: n2, file: raft/log, k: 1} # in step 5
    latency: 500µs
  - sync: {node: n3, file: raft/log, k: 1} # in step 6
    latency: 500µs
  - sync: {node: n2, file: directory, k: 1} # in step 5
    latency: 500µs
  - sync: {node: n3, file: directory, k: 1} # in step 6
    latency: 500µs
  - sync: {node: n1, file: raft/log, k: 2} # in step 10
    latency: 500µs
  - sync: {node: n3, file: raft/log, k: 2} # in step 12
    latency: 500µs
  - sync: {node: n2, file: raft/log, k: 2} # in step 14
    latency: 500µs
  - draw: {node: n5, kind: "raft/election timeout", k: 3} # in step 16
    value: 168.125596ms
  - sync: {node: n5, file: raft/log, k: 2} # in step 16
    latency: 500µs
  - draw: {node: n2, kind: "raft/election timeout", k: 2} # in step 18
    value: 269.126752ms
  - sync: {node: n2, file: raft/log, k: 3} # in step 18
    latency: 500µs
  - sync: {node: n3, file: raft/log, k: 3} # in step 20
    latency: 500µs
  - draw: {node: n4, kind: "raft/election timeout", k: 2} # in step 23
    value: 274.992026ms
  - sync: {node: n4, file: raft/log, k: 1} # in step 23
    latency: 500µs
  - sync: {node: n4, file: directory, k: 1} # in step 23
    latency: 500µs
  - sync: {node: n4, file: raft/log, k: 2} # in step 25
    latency: 500µs
  - draw: {node: n1, kind: "raft/election timeout", k: 3} # in step 28
    value: 274.551978ms
  - sync: {node: n2, file: raft/log, k: 4} # in step 29
    latency: 500µs
  - sync: {node: n3, file: raft/log, k: 4} # in step 31
    latency: 500µs
  - sync: {node: n1, file: raft/log, k: 3} # in step 33
    latency: 500µs
  - sync: {node: n4, file: raft/log, k: 3} # in step 35
    latency: 500µs
  - draw: {node: n3, kind: "raft/election timeout", k: 2} # in step 37
    value: 159.501975ms
  - sync: {node: n3, file: raft/log, k: 5} # in step 37
    latency: 500µs
  - sync: {node: n1, file: raft/log, k: 4} # in step 39
    latency: 500µs
  - sync: {node: n2, file: raft/log, k: 5} # in step 42
    latency: 500µs
  - sync: {node: n3, file: raft/log, k: 6} # in step 45
    latency: 500µs
  - sync: {node: n4, file: raft/log, k: 4} # in step 47
    latency: 500µs
  - draw: {node: n2, kind: "raft/election timeout", k: 4} # in step 49
    value: 232.822425ms
  - sync: {node: n2, file: raft/log, k: 6} # in step 49
    latency: 500µs
  - draw: {node: n1, kind: "raft/election timeout", k: 4} # in step 51
    value: 195.069753ms
  - sync: {node: n1, file: raft/log, k: 5} # in step 51
    latency: 500µs
  - sync: {node: n3, file: raft/log, k: 7} # in step 54
    latency: 500µs
  - draw: {node: n3, kind: "raft/election timeout", k: 4} # in step 56
    value: 242.969404ms
  - sync: {node: n3, file: raft/log, k: 8} # in step 56
    latency: 500µs
  - sync: {node: n2, file: raft/log, k: 7} # in step 58
    latency: 500µs
  - sync: {node: n1, file: raft/log, k: 6} # in step 59
    latency: 500µs
  - sync: {node: n3, file: raft/log, k: 9} # in step 63
    latency: 500µs
  - sync: {node: n3, file: raft/log, k: 10} # in step 66
    latency: 500µs
  - draw: {node: n1, kind: "raft/election timeout", k: 5} # in step 68
    value: 161.600882ms
  - sync: {node: n1, file: raft/log, k: 7} # in step 68
    latency: 500µs
  - draw: {node: n3, kind: "raft/election timeout", k: 5} # in step 70
    value: 191.239724ms
  - sync: {node: n3, file: raft/log, k: 11} # in step 70
    latency: 500µs
  - sync: {node: n2, file: raft/log, k: 8} # in step 74
    latency: 500µs
  - draw: {node: n5, kind: "raft/election timeout", k: 4} # in step 72
    value: 200.890747ms
  - sync: {node: n5, file: raft/log, k: 3} # in step 72
    latency: 500µs
  - sync: {node: n5, file: raft/log, k: 4} # in step 75
    latency: 500µs
  - sync: {node: n1, file: raft/log, k: 8} # in step 79
    latency: 500µs
  - draw: {node: n3, kind: "raft/election timeout", k: 6} # in step 81
    value: 265.671002ms
  - sync: {node: n3, file: raft/log, k: 12} # in step 81
    latency: 500µs
  - sync: {node: n5, file: raft/log, k: 5} # in step 83
    latency: 500µs
  - sync: {node: n2, file: raft/log, k: 9} # in step 84
    latency: 500µs
  - message: {from: n5, to: n1, type: raft/raft.VoteRequest, k: 1} # sent in step 1
    lost: true
  - message: {from: n5, to: n2, type: raft/raft.VoteRequest, k: 1} # sent in step 1
    lost: true
  - message: {from: n5, to: n3, type: raft/raft.VoteRequest, k: 1} # sent in step 1
    lost: true
  - message: {from: n5, to: n4, type: raft/raft.VoteRequest, k: 1} # sent in step 1
    lost: true
  - message: {from: n1, to: n2, type: raft/raft.VoteRequest, k: 1} # step 5; sent in step 3
    latency: 1.00202ms
  - message: {from: n1, to: n3, type: raft/raft.VoteRequest, k: 1} # step 6; sent in step 3
    latency: 1.002021ms
  - message: {from: n1, to: n4, type: raft/raft.VoteRequest, k: 1} # sent in step 3
    lost: true
  - message: {from: n1, to: n5, type: raft/raft.VoteRequest, k: 1} # sent in step 3
    lost: true
  - message: {from: n2, to: n1, type: raft/raft.VoteReply, k: 1} # step 10; sent in step 5
    latency: 1.00404ms
  - message: {from: n3, to: n1, type: raft/raft.VoteReply, k: 1} # step 9; sent in step 6
    latency: 1.002019ms
  - message: {from: n1, to: n2, type: raft/raft.Append, k: 1} # step 14; sent in step 10
    latency: 43.374261ms
  - message: {from: n1, to: n3, type: raft/raft.Append, k: 1} # step 12; sent in step 10
    latency: 1.00202ms
  - message: {from: n1, to: n4, type: raft/raft.Append, k: 1} # sent in step 10
    lost: true
  - message: {from: n1, to: n5, type: raft/raft.Append, k: 1} # sent in step 10
    lost: true
  - message: {from: n3, to: n1, type: raft/raft.AppendReply, k: 1} # step 27; sent in step 12
    latency: 48.497979ms
  - message: {from: n2, to: n1, type: raft/raft.AppendReply, k: 1} # sent in step 14
    lost: true
  - message: {from: n5, to: n1, type: raft/raft.VoteRequest, k: 2} # sent in step 16
    lost: true
  - message: {from: n5, to: n2, type: raft/raft.VoteRequest, k: 2} # sent in step 16
    lost: true
  - message: {from: n5, to: n3, type: raft/raft.VoteRequest, k: 2} # sent in step 16
    lost: true
  - message: {from: n5, to: n4, type: raft/raft.VoteRequest, k: 2} # sent in step 16
    lost: true
  - message: {from: n2, to: n1, type: raft/raft.VoteRequest, k: 1} # sent in step 18
    lost: true
  - message: {from: n2, to: n3, type: raft/raft.VoteRequest, k: 1} # step 20; sent in step 18
    latency: 1ms
  - message: {from: n2, to: n4, type: raft/raft.VoteRequest, k: 1} # step 25; sent in step 18
    latency: 3.500002ms
  - message: {from: n2, to: n5, type: raft/raft.VoteRequest, k: 1} # sent in step 18
    lost: true
  - message: {from: n3, to: n2, type: raft/raft.VoteReply, k: 1} # step 22; sent in step 20
    latency: 1ms
  - message: {from: n4, to: n1, type: raft/raft.VoteRequest, k: 1} # sent in step 23
    lost: true
  - message: {from: n4, to: n2, type: raft/raft.VoteRequest, k: 1} # sent in step 23
    lost: true
  - message: {from: n4, to: n3, type: raft/raft.VoteRequest, k: 1} # sent in step 23
    lost: true
  - message: {from: n4, to: n5, type: raft/raft.VoteRequest, k: 1} # sent in step 23
    lost: true
  - message: {from: n4, to: n2, type: raft/raft.VoteReply, k: 1} # step 29; sent in step 25
    latency: 1ms
  - message: {from: n2, to: n1, type: raft/raft.Append, k: 1} # step 33; sent in step 29
    latency: 127.422694ms
  - message: {from: n2, to: n3, type: raft/raft.Append, k: 1} # step 31; sent in step 29
    latency: 14.437914ms
  - message: {from: n2, to: n4, type: raft/raft.Append, k: 1} # sent in step 29
    lost: true
  - message: {from: n2, to: n5, type: raft/raft.Append, k: 1} # sent in step 29
    lost: true
  - message: {from: n3, to: n2, type: raft/raft.AppendReply, k: 1} # sent in step 31
    lost: true
  - message: {from: n1, to: n2, type: raft/raft.AppendReply, k: 1} # sent in step 33
    lost: true
  - message: {from: n4, to: n1, type: raft/raft.VoteRequest, k: 2} # sent in step 35
    lost: true
  - message: {from: n4, to: n2, type: raft/raft.VoteRequest, k: 2} # sent in step 35
    lost: true
  - message: {from: n4, to: n3, type: raft/raft.VoteRequest, k: 2} # sent in step 35
    lost: true
  - message: {from: n4, to: n5, type: raft/raft.VoteRequest, k: 2} # sent in step 35
    lost: true
  - message: {from: n3, to: n1, type: raft/raft.VoteRequest, k: 1} # step 39; sent in step 37
    latency: 1ms
  - message: {from: n3, to: n2, type: raft/raft.VoteRequest, k: 1} # step 42; sent in step 37
    latency: 4.337244ms
  - message: {from: n3, to: n4, type: raft/raft.VoteRequest, k: 1} # sent in step 37
    lost: true
  - message: {from: n3, to: n5, type: raft/raft.VoteRequest, k: 1} # sent in step 37
    lost: true
  - message: {from: n1, to: n3, type: raft/raft.VoteReply, k: 1} # step 45; sent in step 39
    latency: 40.120407ms
  - message: {from: n2, to: n3, type: raft/raft.VoteReply, k: 1} # step 44; sent in step 42
    latency: 1.002018ms
  - message: {from: n3, to: n1, type: raft/raft.Append, k: 1} # sent in step 45
    lost: true
  - message: {from: n3, to: n2, type: raft/raft.Append, k: 1} # sent in step 45
    lost: true
  - message: {from: n3, to: n4, type: raft/raft.Append, k: 1} # sent in step 45
    lost: true
  - message: {from: n3, to: n5, type: raft/raft.Append, k: 1} # sent in step 45
    lost: true
  - message: {from: n4, to: n1, type: raft/raft.VoteRequest, k: 3} # sent in step 47
    lost: true
  - message: {from: n4, to: n2, type: raft/raft.VoteRequest, k: 3} # sent in step 47
    lost: true
  - message: {from: n4, to: n3, type: raft/raft.VoteRequest, k: 3} # sent in step 47
    lost: true
  - message: {from: n4, to: n5, type: raft/raft.VoteRequest, k: 3} # sent in step 47
    lost: true
  - message: {from: n2, to: n1, type: raft/raft.VoteRequest, k: 2} # sent in step 49
    lost: true
  - message: {from: n2, to: n3, type: raft/raft.VoteRequest, k: 2} # sent in step 49
    lost: true
  - message: {from: n2, to: n4, type: raft/raft.VoteRequest, k: 2} # sent in step 49; only keeps its receiver idle
    lost: true
  - message: {from: n2, to: n5, type: raft/raft.VoteRequest, k: 2} # sent in step 49
    lost: true
  - message: {from: n1, to: n2, type: raft/raft.VoteRequest, k: 2} # sent in step 51
    lost: true
  - message: {from: n1, to: n3, type: raft/raft.VoteRequest, k: 2} # step 54; sent in step 51
    latency: 1ms
  - message: {from: n1, to: n4, type: raft/raft.VoteRequest, k: 2} # sent in step 51; only keeps its receiver idle
    lost: true
  - message: {from: n1, to: n5, type: raft/raft.VoteRequest, k: 2} # sent in step 51
    lost: true
  - message: {from: n3, to: n1, type: raft/raft.VoteReply, k: 2} # sent in step 54
    lost: true
  - message: {from: n3, to: n1, type: raft/raft.VoteRequest, k: 2} # step 59; sent in step 56
    latency: 1.000001ms
  - message: {from: n3, to: n2, type: raft/raft.VoteRequest, k: 2} # step 58; sent in step 56
    latency: 1ms
  - message: {from: n3, to: n4, type: raft/raft.VoteRequest, k: 2} # sent in step 56; only keeps its receiver idle
    lost: true
  - message: {from: n3, to: n5, type: raft/raft.VoteRequest, k: 2} # sent in step 56
    lost: true
  - message: {from: n2, to: n3, type: raft/raft.VoteReply, k: 2} # step 62; sent in step 58
    latency: 1ms
  - message: {from: n1, to: n3, type: raft/raft.VoteReply, k: 2} # step 63; sent in step 59
    latency: 1ms
  - message: {from: n3, to: n1, type: raft/raft.Append, k: 2} # sent in step 63
    lost: true
  - message: {from: n3, to: n2, type: raft/raft.Append, k: 2} # sent in step 63
    lost: true
  - message: {from: n3, to: n5, type: raft/raft.Append, k: 2} # sent in step 63
    lost: true
  - message: {from: n3, to: n1, type: raft/raft.Append, k: 3} # sent in step 65
    lost: true
  - message: {from: n3, to: n2, type: raft/raft.Append, k: 3} # sent in step 65
    lost: true
  - message: {from: n3, to: n5, type: raft/raft.Append, k: 3} # sent in step 65
    lost: true
  - message: {from: n3, to: n1, type: raft/raft.Append, k: 4} # sent in step 66
    lost: true
  - message: {from: n3, to: n2, type: raft/raft.Append, k: 4} # sent in step 66
    lost: true
  - message: {from: n3, to: n5, type: raft/raft.Append, k: 4} # sent in step 66
    lost: true
  - message: {from: n3, to: n1, type: raft/raft.Append, k: 5} # sent in step 67
    lost: true
  - message: {from: n3, to: n2, type: raft/raft.Append, k: 5} # sent in step 67
    lost: true
  - message: {from: n3, to: n5, type: raft/raft.Append, k: 5} # sent in step 67
    lost: true
  - message: {from: n1, to: n3, type: raft/raft.VoteRequest, k: 3} # step 70; sent in step 68
    latency: 1ms
  - message: {from: n3, to: n1, type: raft/raft.VoteReply, k: 3} # sent in step 70
    lost: true
  - message: {from: n5, to: n1, type: raft/raft.VoteRequest, k: 3} # sent in step 72
    lost: true
  - message: {from: n5, to: n2, type: raft/raft.VoteRequest, k: 3} # sent in step 72
    lost: true
  - message: {from: n5, to: n3, type: raft/raft.VoteRequest, k: 3} # sent in step 72
    lost: true
  - message: {from: n1, to: n2, type: raft/raft.Append, k: 2} # sent in step 79
    lost: true
  - message: {from: n1, to: n3, type: raft/raft.Append, k: 2} # sent in step 79
    lost: true
  - message: {from: n1, to: n5, type: raft/raft.Append, k: 2} # sent in step 79
    lost: true
  - message: {from: n3, to: n2, type: raft/raft.VoteRequest, k: 3} # step 84; sent in step 81
    latency: 1.000001ms
  - message: {from: n3, to: n5, type: raft/raft.VoteRequest, k: 3} # step 83; sent in step 81
    latency: 1ms
  - message: {from: n5, to: n3, type: raft/raft.VoteReply, k: 1} # step 87; sent in step 83
    latency: 1ms
  - message: {from: n2, to: n3, type: raft/raft.VoteReply, k: 3} # step 88; sent in step 84
    latency: 1ms
workload: {c1: 0} # each of these clients is ended after so many operations
expect: {verdict: violated, properties: {lasting-leader: violated}, causes: ["lasting-leader: … leads term …, the sixth leader since the links failed, although every server reaches a majority"], near: {broken: 38, of: 100, distinct: true}, original: found.yaml, hash: bff47f402a0b9aa4, build: merged.exe, plan: a790957500b6aa48}
unpinned: # another run with this failure, for regression tests and simctl fixed
  params: {nodes: 5, clients: 1, keys: 1, ops: 2, partial: false, reads: log, batch: 2, window: 0, snapshots: 0, chunk: 2, trailing: -1, mix: all, pace: steady}
  seed: 11
  calm: true
  faults:
    - majorities_ring: {}
      at: 300ms
      for: 2s
  workload: []
