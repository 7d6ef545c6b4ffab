version: 1
scenario: raft-partial-prevote
params: {nodes: 5, clients: 1, keys: 1, ops: 200, partial: false, reads: log, batch: 64, window: 0, snapshots: 0, chunk: 65536, trailing: -1, mix: all, pace: steady}
seed: 6
semantics: 6
min_chaos: 1.777249925s
calm: true
faults:
  - pause: {target: n4} # after step 13
    at: 209.906033ms
    for: 132.186019ms
  - pause: {target: n1} # only keeps the node idle
    at: 1.374345345s
    for: 402.90458ms
  - pause: {target: n4} # after step 119
    at: 1.385798447s
    for: 146.571536ms
overrides:
  - draw: {node: n3, kind: "raft/election timeout", k: 1} # at the start
    value: 275.686186ms
  - draw: {node: n5, kind: "raft/election timeout", k: 1} # at the start
    value: 229.679959ms
  - sync: {node: n4, file: raft/log, k: 1} # in step 1
    latency: 500µs
  - sync: {node: n4, file: directory, k: 1} # in step 1
    latency: 500µs
  - sync: {node: n5, file: raft/log, k: 1} # in step 3
    latency: 500µs
  - sync: {node: n3, file: raft/log, k: 1} # in step 4
    latency: 500µs
  - sync: {node: n5, file: directory, k: 1} # in step 3
    latency: 500µs
  - sync: {node: n3, file: directory, k: 1} # in step 4
    latency: 500µs
  - sync: {node: n4, file: raft/log, k: 2} # in step 8
    latency: 500µs
  - sync: {node: n5, file: raft/log, k: 2} # in step 10
    latency: 500µs
  - sync: {node: n3, file: raft/log, k: 2} # in step 11
    latency: 500µs
  - sync: {node: n2, file: raft/log, k: 1} # in step 14
    latency: 500µs
  - sync: {node: n2, file: directory, k: 1} # in step 14
    latency: 500µs
  - sync: {node: n1, file: raft/log, k: 1} # in step 16
    latency: 500µs
  - sync: {node: n1, file: directory, k: 1} # in step 16
    latency: 500µs
  - draw: {node: n5, kind: "raft/election timeout", k: 2} # in step 19
    value: 243.883949ms
  - sync: {node: n5, file: raft/log, k: 3} # in step 19
    latency: 500µs
  - sync: {node: n2, file: raft/log, k: 2} # in step 21
    latency: 500µs
  - sync: {node: n4, file: raft/log, k: 3} # in step 22
    latency: 500µs
  - draw: {node: n3, kind: "raft/election timeout", k: 2} # in step 26
    value: 193.262564ms
  - sync: {node: n3, file: raft/log, k: 3} # in step 26
    latency: 500µs
  - sync: {node: n1, file: raft/log, k: 2} # in step 28
    latency: 500µs
  - sync: {node: n5, file: raft/log, k: 4} # in step 31
    latency: 500µs
  - sync: {node: n4, file: raft/log, k: 4} # in step 33
    latency: 500µs
  - sync: {node: n5, file: raft/log, k: 5} # in step 39
    latency: 500µs
  - draw: {node: n3, kind: "raft/election timeout", k: 3} # in step 40
    value: 251.493459ms
  - sync: {node: n3, file: raft/log, k: 4} # in step 40
    latency: 500µs
  - sync: {node: n4, file: raft/log, k: 5} # in step 42
    latency: 500µs
  - draw: {node: n5, kind: "raft/election timeout", k: 3} # in step 45
    value: 244.065476ms
  - sync: {node: n1, file: raft/log, k: 3} # in step 46
    latency: 500µs
  - sync: {node: n2, file: raft/log, k: 3} # in step 50
    latency: 500µs
  - sync: {node: n4, file: raft/log, k: 6} # in step 52
    latency: 500µs
  - sync: {node: n5, file: raft/log, k: 6} # in step 54
    latency: 500µs
  - sync: {node: n3, file: raft/log, k: 5} # in step 55
    latency: 500µs
  - sync: {node: n4, file: raft/log, k: 7} # in step 59
    latency: 500µs
  - sync: {node: n3, file: raft/log, k: 6} # in step 63
    latency: 500µs
  - sync: {node: n5, file: raft/log, k: 7} # in step 65
    latency: 500µs
  - sync: {node: n1, file: raft/log, k: 4} # in step 68
    latency: 500µs
  - draw: {node: n2, kind: "raft/election timeout", k: 3} # in step 71
    value: 264.297074ms
  - sync: {node: n2, file: raft/log, k: 4} # in step 70
    latency: 500µs
  - sync: {node: n2, file: raft/log, k: 5} # in step 71
    latency: 500µs
  - sync: {node: n1, file: raft/log, k: 5} # in step 74
    latency: 500µs
  - sync: {node: n5, file: raft/log, k: 8} # in step 75
    latency: 500µs
  - sync: {node: n4, file: raft/log, k: 8} # in step 81
    latency: 500µs
  - sync: {node: n5, file: raft/log, k: 9} # in step 83
    latency: 500µs
  - sync: {node: n3, file: raft/log, k: 7} # in step 84
    latency: 500µs
  - sync: {node: n4, file: raft/log, k: 9} # in step 88
    latency: 500µs
  - sync: {node: n5, file: raft/log, k: 10} # in step 90
    latency: 500µs
  - sync: {node: n1, file: raft/log, k: 6} # in step 92
    latency: 500µs
  - sync: {node: n2, file: raft/log, k: 6} # in step 94
    latency: 500µs
  - sync: {node: n3, file: raft/log, k: 8} # in step 97
    latency: 500µs
  - draw: {node: n2, kind: "raft/election timeout", k: 4} # in step 99
    value: 256.608291ms
  - sync: {node: n2, file: raft/log, k: 7} # in step 99
    latency: 500µs
  - sync: {node: n5, file: raft/log, k: 11} # in step 101
    latency: 500µs
  - sync: {node: n1, file: raft/log, k: 7} # in step 102
    latency: 500µs
  - draw: {node: n4, kind: "raft/election timeout", k: 8} # in step 107
    value: 282.116698ms
  - sync: {node: n4, file: raft/log, k: 10} # in step 107
    latency: 500µs
  - sync: {node: n5, file: raft/log, k: 12} # in step 109
    latency: 500µs
  - sync: {node: n3, file: raft/log, k: 9} # in step 110
    latency: 500µs
  - sync: {node: n4, file: raft/log, k: 11} # in step 114
    latency: 500µs
  - sync: {node: n3, file: raft/log, k: 10} # in step 116
    latency: 500µs
  - sync: {node: n5, file: raft/log, k: 13} # in step 117
    latency: 500µs
  - draw: {node: n2, kind: "raft/election timeout", k: 5} # in step 120
    value: 236.754003ms
  - sync: {node: n2, file: raft/log, k: 8} # in step 120
    latency: 500µs
  - draw: {node: n5, kind: "raft/election timeout", k: 4} # in step 123
    value: 267.324534ms
  - sync: {node: n5, file: raft/log, k: 14} # in step 123
    latency: 500µs
  - draw: {node: n4, kind: "raft/election timeout", k: 9} # in step 125
    value: 250.609107ms
  - sync: {node: n2, file: raft/log, k: 9} # in step 127
    latency: 500µs
  - sync: {node: n4, file: raft/log, k: 12} # in step 125
    latency: 500µs
  - draw: {node: n3, kind: "raft/election timeout", k: 4} # in step 129
    value: 185.949938ms
  - sync: {node: n3, file: raft/log, k: 11} # in step 129
    latency: 500µs
  - sync: {node: n5, file: raft/log, k: 15} # in step 132
    latency: 500µs
  - draw: {node: n3, kind: "raft/election timeout", k: 5} # in step 134
    value: 172.925114ms
  - sync: {node: n3, file: raft/log, k: 12} # in step 134
    latency: 500µs
  - sync: {node: n2, file: raft/log, k: 10} # in step 136
    latency: 500µs
  - sync: {node: n4, file: raft/log, k: 13} # in step 137
    latency: 500µs
  - message: {from: n4, to: n1, type: raft/raft.VoteRequest, k: 1} # sent in step 1
    lost: true
  - message: {from: n4, to: n2, type: raft/raft.VoteRequest, k: 1} # sent in step 1
    lost: true
  - message: {from: n4, to: n3, type: raft/raft.VoteRequest, k: 1} # step 4; sent in step 1
    latency: 1.002021ms
  - message: {from: n4, to: n5, type: raft/raft.VoteRequest, k: 1} # step 3; sent in step 1
    latency: 1.00202ms
  - message: {from: n5, to: n4, type: raft/raft.VoteReply, k: 1} # step 7; sent in step 3
    latency: 1.00202ms
  - message: {from: n3, to: n4, type: raft/raft.VoteReply, k: 1} # step 8; sent in step 4
    latency: 1.004039ms
  - message: {from: n4, to: n1, type: raft/raft.Append, k: 1} # sent in step 8
    lost: true
  - message: {from: n4, to: n2, type: raft/raft.Append, k: 1} # sent in step 8
    lost: true
  - message: {from: n4, to: n3, type: raft/raft.Append, k: 1} # step 11; sent in step 8
    latency: 1.002021ms
  - message: {from: n4, to: n5, type: raft/raft.Append, k: 1} # step 10; sent in step 8
    latency: 1.00202ms
  - message: {from: n5, to: n4, type: raft/raft.AppendReply, k: 1} # sent in step 10
    lost: true
  - message: {from: n3, to: n4, type: raft/raft.AppendReply, k: 1} # sent in step 11
    lost: true
  - message: {from: n2, to: n1, type: raft/raft.VoteRequest, k: 1} # sent in step 14
    lost: true
  - message: {from: n2, to: n3, type: raft/raft.VoteRequest, k: 1} # sent in step 14
    lost: true
  - message: {from: n2, to: n4, type: raft/raft.VoteRequest, k: 1} # sent in step 14
    lost: true
  - message: {from: n2, to: n5, type: raft/raft.VoteRequest, k: 1} # sent in step 14
    lost: true
  - message: {from: n1, to: n2, type: raft/raft.VoteRequest, k: 1} # sent in step 16
    lost: true
  - message: {from: n1, to: n3, type: raft/raft.VoteRequest, k: 1} # sent in step 16
    lost: true
  - message: {from: n1, to: n4, type: raft/raft.VoteRequest, k: 1} # sent in step 16
    lost: true
  - message: {from: n1, to: n5, type: raft/raft.VoteRequest, k: 1} # sent in step 16
    lost: true
  - message: {from: n4, to: n1, type: raft/raft.Append, k: 2} # sent in step 18
    lost: true
  - message: {from: n4, to: n2, type: raft/raft.Append, k: 2} # sent in step 18
    lost: true
  - message: {from: n4, to: n3, type: raft/raft.Append, k: 2} # sent in step 18
    lost: true
  - message: {from: n4, to: n5, type: raft/raft.Append, k: 2} # sent in step 18
    lost: true
  - message: {from: n5, to: n1, type: raft/raft.VoteRequest, k: 1} # sent in step 19
    lost: true
  - message: {from: n5, to: n2, type: raft/raft.VoteRequest, k: 1} # step 21; sent in step 19
    latency: 1.00202ms
  - message: {from: n5, to: n3, type: raft/raft.VoteRequest, k: 1} # sent in step 19
    lost: true
  - message: {from: n5, to: n4, type: raft/raft.VoteRequest, k: 1} # step 22; sent in step 19
    latency: 1.002021ms
  - message: {from: n2, to: n5, type: raft/raft.VoteReply, k: 1} # step 25; sent in step 21
    latency: 1.00202ms
  - message: {from: n4, to: n5, type: raft/raft.VoteReply, k: 1} # step 31; sent in step 22
    latency: 90.27687ms
  - message: {from: n3, to: n1, type: raft/raft.VoteRequest, k: 1} # step 28; sent in step 26
    latency: 1.002019ms
  - message: {from: n3, to: n2, type: raft/raft.VoteRequest, k: 1} # sent in step 26
    lost: true
  - message: {from: n3, to: n4, type: raft/raft.VoteRequest, k: 1} # sent in step 26
    lost: true
  - message: {from: n3, to: n5, type: raft/raft.VoteRequest, k: 1} # sent in step 26
    lost: true
  - message: {from: n1, to: n3, type: raft/raft.VoteReply, k: 1} # step 30; sent in step 28
    latency: 1.00202ms
  - message: {from: n5, to: n1, type: raft/raft.Append, k: 1} # sent in step 31
    lost: true
  - message: {from: n5, to: n2, type: raft/raft.Append, k: 1} # step 35; sent in step 31
    latency: 13.54572ms
  - message: {from: n5, to: n3, type: raft/raft.Append, k: 1} # sent in step 31
    lost: true
  - message: {from: n5, to: n4, type: raft/raft.Append, k: 1} # step 33; sent in step 31
    latency: 1.00202ms
  - message: {from: n4, to: n5, type: raft/raft.AppendReply, k: 1} # sent in step 33
    lost: true
  - message: {from: n2, to: n5, type: raft/raft.AppendReply, k: 1} # step 36; sent in step 35
    latency: 1.00202ms
  - message: {from: n5, to: n2, type: raft/raft.Append, k: 2} # step 50; sent in step 36
    latency: 202.294982ms
  - message: {from: n5, to: n1, type: raft/raft.Append, k: 2} # sent in step 37
    lost: true
  - message: {from: n5, to: n2, type: raft/raft.Append, k: 3} # sent in step 37
    lost: true
  - message: {from: n5, to: n3, type: raft/raft.Append, k: 2} # sent in step 37
    lost: true
  - message: {from: n5, to: n4, type: raft/raft.Append, k: 2} # step 38; sent in step 37
    latency: 1.00202ms
  - message: {from: n4, to: n5, type: raft/raft.AppendReply, k: 2} # sent in step 38
    lost: true
  - message: {from: n5, to: n1, type: raft/raft.Append, k: 3} # sent in step 39
    lost: true
  - message: {from: n5, to: n2, type: raft/raft.Append, k: 4} # sent in step 39
    lost: true
  - message: {from: n5, to: n3, type: raft/raft.Append, k: 3} # sent in step 39
    lost: true
  - message: {from: n5, to: n4, type: raft/raft.Append, k: 3} # step 44; sent in step 39
    latency: 48.99596ms
  - message: {from: n3, to: n1, type: raft/raft.VoteRequest, k: 2} # step 48; sent in step 40
    latency: 59.027073ms
  - message: {from: n3, to: n2, type: raft/raft.VoteRequest, k: 2} # sent in step 40
    lost: true
  - message: {from: n3, to: n4, type: raft/raft.VoteRequest, k: 2} # step 42; sent in step 40
    latency: 1.002019ms
  - message: {from: n3, to: n5, type: raft/raft.VoteRequest, k: 2} # sent in step 40
    lost: true
  - message: {from: n4, to: n3, type: raft/raft.VoteReply, k: 1} # sent in step 42
    lost: true
  - message: {from: n4, to: n5, type: raft/raft.AppendReply, k: 3} # step 45; sent in step 44
    latency: 1.00202ms
  - message: {from: n1, to: n2, type: raft/raft.VoteRequest, k: 2} # sent in step 46
    lost: true
  - message: {from: n1, to: n3, type: raft/raft.VoteRequest, k: 2} # sent in step 46
    lost: true
  - message: {from: n1, to: n4, type: raft/raft.VoteRequest, k: 2} # sent in step 46
    lost: true
  - message: {from: n1, to: n5, type: raft/raft.VoteRequest, k: 2} # sent in step 46
    lost: true
  - message: {from: n1, to: n3, type: raft/raft.VoteReply, k: 2} # step 49; sent in step 48
    latency: 1.00202ms
  - message: {from: n2, to: n5, type: raft/raft.AppendReply, k: 2} # sent in step 50
    lost: true
  - message: {from: n4, to: n1, type: raft/raft.VoteRequest, k: 2} # sent in step 52
    lost: true
  - message: {from: n4, to: n2, type: raft/raft.VoteRequest, k: 2} # sent in step 52
    lost: true
  - message: {from: n4, to: n3, type: raft/raft.VoteRequest, k: 2} # step 55; sent in step 52
    latency: 1.002021ms
  - message: {from: n4, to: n5, type: raft/raft.VoteRequest, k: 2} # step 54; sent in step 52
    latency: 1.00202ms
  - message: {from: n5, to: n4, type: raft/raft.VoteReply, k: 2} # step 58; sent in step 54
    latency: 1.00202ms
  - message: {from: n3, to: n4, type: raft/raft.VoteReply, k: 2} # step 59; sent in step 55
    latency: 43.596512ms
  - message: {from: n4, to: n1, type: raft/raft.Append, k: 3} # sent in step 59
    lost: true
  - message: {from: n4, to: n2, type: raft/raft.Append, k: 3} # sent in step 59
    lost: true
  - message: {from: n4, to: n3, type: raft/raft.Append, k: 3} # step 61; sent in step 59
    latency: 1.00202ms
  - message: {from: n4, to: n5, type: raft/raft.Append, k: 3} # step 65; sent in step 59
    latency: 7.951378ms
  - message: {from: n3, to: n4, type: raft/raft.AppendReply, k: 2} # step 62; sent in step 61
    latency: 1.00202ms
  - message: {from: n4, to: n3, type: raft/raft.Append, k: 4} # step 63; sent in step 62
    latency: 1.00202ms
  - message: {from: n3, to: n4, type: raft/raft.AppendReply, k: 3} # sent in step 63
    lost: true
  - message: {from: n5, to: n4, type: raft/raft.AppendReply, k: 2} # sent in step 65
    lost: true
  - message: {from: n4, to: n1, type: raft/raft.Append, k: 4} # sent in step 67
    lost: true
  - message: {from: n4, to: n2, type: raft/raft.Append, k: 4} # sent in step 67
    lost: true
  - message: {from: n4, to: n3, type: raft/raft.Append, k: 5} # sent in step 67
    lost: true
  - message: {from: n4, to: n5, type: raft/raft.Append, k: 4} # step 78; sent in step 67
    latency: 48.99596ms
  - message: {from: n1, to: n2, type: raft/raft.VoteRequest, k: 3} # step 70; sent in step 68
    latency: 1.00202ms
  - message: {from: n1, to: n3, type: raft/raft.VoteRequest, k: 3} # sent in step 68
    lost: true
  - message: {from: n1, to: n4, type: raft/raft.VoteRequest, k: 3} # sent in step 68
    lost: true
  - message: {from: n1, to: n5, type: raft/raft.VoteRequest, k: 3} # sent in step 68
    lost: true
  - message: {from: n2, to: n1, type: raft/raft.VoteReply, k: 1} # sent in step 70
    lost: true
  - message: {from: n2, to: n1, type: raft/raft.VoteRequest, k: 2} # step 74; sent in step 71
    latency: 1.00606ms
  - message: {from: n2, to: n3, type: raft/raft.VoteRequest, k: 2} # sent in step 71
    lost: true
  - message: {from: n2, to: n4, type: raft/raft.VoteRequest, k: 2} # sent in step 71
    lost: true
  - message: {from: n2, to: n5, type: raft/raft.VoteRequest, k: 2} # step 75; sent in step 71
    latency: 1.006061ms
  - message: {from: n1, to: n2, type: raft/raft.VoteReply, k: 1} # step 79; sent in step 74
    latency: 1.00202ms
  - message: {from: n5, to: n2, type: raft/raft.VoteReply, k: 1} # sent in step 75
    lost: true
  - message: {from: n5, to: n4, type: raft/raft.AppendReply, k: 3} # step 80; sent in step 78
    latency: 1.00202ms
  - message: {from: n4, to: n1, type: raft/raft.VoteRequest, k: 3} # sent in step 81
    lost: true
  - message: {from: n4, to: n2, type: raft/raft.VoteRequest, k: 3} # sent in step 81
    lost: true
  - message: {from: n4, to: n3, type: raft/raft.VoteRequest, k: 3} # step 84; sent in step 81
    latency: 1.002021ms
  - message: {from: n4, to: n5, type: raft/raft.VoteRequest, k: 3} # step 83; sent in step 81
    latency: 1.00202ms
  - message: {from: n5, to: n4, type: raft/raft.VoteReply, k: 3} # step 87; sent in step 83
    latency: 1.00202ms
  - message: {from: n3, to: n4, type: raft/raft.VoteReply, k: 3} # step 88; sent in step 84
    latency: 11.280219ms
  - message: {from: n4, to: n1, type: raft/raft.Append, k: 5} # sent in step 88
    lost: true
  - message: {from: n4, to: n2, type: raft/raft.Append, k: 5} # sent in step 88
    lost: true
  - message: {from: n4, to: n3, type: raft/raft.Append, k: 6} # sent in step 88
    lost: true
  - message: {from: n4, to: n5, type: raft/raft.Append, k: 5} # step 90; sent in step 88
    latency: 19.91513ms
  - message: {from: n5, to: n4, type: raft/raft.AppendReply, k: 4} # sent in step 90
    lost: true
  - message: {from: n1, to: n2, type: raft/raft.VoteRequest, k: 4} # step 94; sent in step 92
    latency: 1.00202ms
  - message: {from: n1, to: n3, type: raft/raft.VoteRequest, k: 4} # sent in step 92
    lost: true
  - message: {from: n1, to: n4, type: raft/raft.VoteRequest, k: 4} # sent in step 92
    lost: true
  - message: {from: n1, to: n5, type: raft/raft.VoteRequest, k: 4} # sent in step 92
    lost: true
  - message: {from: n2, to: n1, type: raft/raft.VoteReply, k: 2} # sent in step 94
    lost: true
  - message: {from: n4, to: n1, type: raft/raft.Append, k: 6} # sent in step 96
    lost: true
  - message: {from: n4, to: n2, type: raft/raft.Append, k: 6} # sent in step 96
    lost: true
  - message: {from: n4, to: n3, type: raft/raft.Append, k: 7} # step 97; sent in step 96
    latency: 1.00202ms
  - message: {from: n4, to: n5, type: raft/raft.Append, k: 6} # step 105; sent in step 96
    latency: 48.99596ms
  - message: {from: n3, to: n4, type: raft/raft.AppendReply, k: 4} # sent in step 97
    lost: true
  - message: {from: n2, to: n1, type: raft/raft.VoteRequest, k: 3} # step 102; sent in step 99
    latency: 1.002021ms
  - message: {from: n2, to: n3, type: raft/raft.VoteRequest, k: 3} # sent in step 99
    lost: true
  - message: {from: n2, to: n4, type: raft/raft.VoteRequest, k: 3} # sent in step 99
    lost: true
  - message: {from: n2, to: n5, type: raft/raft.VoteRequest, k: 3} # step 101; sent in step 99
    latency: 1.00202ms
  - message: {from: n5, to: n2, type: raft/raft.VoteReply, k: 2} # sent in step 101
    lost: true
  - message: {from: n1, to: n2, type: raft/raft.VoteReply, k: 2} # sent in step 102
    lost: true
  - message: {from: n5, to: n4, type: raft/raft.AppendReply, k: 5} # step 106; sent in step 105
    latency: 1.00202ms
  - message: {from: n4, to: n1, type: raft/raft.VoteRequest, k: 4} # sent in step 107; only keeps its receiver idle
    lost: true
  - message: {from: n4, to: n2, type: raft/raft.VoteRequest, k: 4} # sent in step 107
    lost: true
  - message: {from: n4, to: n3, type: raft/raft.VoteRequest, k: 4} # step 110; sent in step 107
    latency: 1.002021ms
  - message: {from: n4, to: n5, type: raft/raft.VoteRequest, k: 4} # step 109; sent in step 107
    latency: 1.00202ms
  - message: {from: n5, to: n4, type: raft/raft.VoteReply, k: 4} # step 113; sent in step 109
    latency: 1.00202ms
  - message: {from: n3, to: n4, type: raft/raft.VoteReply, k: 4} # step 114; sent in step 110
    latency: 1.004039ms
  - message: {from: n4, to: n1, type: raft/raft.Append, k: 7} # sent in step 114; only keeps its receiver idle
    lost: true
  - message: {from: n4, to: n2, type: raft/raft.Append, k: 7} # sent in step 114
    lost: true
  - message: {from: n4, to: n3, type: raft/raft.Append, k: 8} # step 116; sent in step 114
    latency: 1.00202ms
  - message: {from: n4, to: n5, type: raft/raft.Append, k: 7} # step 117; sent in step 114
    latency: 1.002021ms
  - message: {from: n3, to: n4, type: raft/raft.AppendReply, k: 5} # sent in step 116
    lost: true
  - message: {from: n5, to: n4, type: raft/raft.AppendReply, k: 6} # sent in step 117
    lost: true
  - message: {from: n2, to: n3, type: raft/raft.VoteRequest, k: 4} # sent in step 120
    lost: true
  - message: {from: n2, to: n4, type: raft/raft.VoteRequest, k: 4} # sent in step 120
    lost: true
  - message: {from: n2, to: n5, type: raft/raft.VoteRequest, k: 4} # sent in step 120
    lost: true
  - message: {from: n4, to: n2, type: raft/raft.Append, k: 8} # sent in step 122
    lost: true
  - message: {from: n4, to: n3, type: raft/raft.Append, k: 9} # sent in step 122
    lost: true
  - message: {from: n4, to: n5, type: raft/raft.Append, k: 8} # sent in step 122
    lost: true
  - message: {from: n5, to: n3, type: raft/raft.VoteRequest, k: 2} # sent in step 123
    lost: true
  - message: {from: n5, to: n4, type: raft/raft.VoteRequest, k: 2} # step 125; sent in step 123
    latency: 1.00202ms
  - message: {from: n4, to: n5, type: raft/raft.VoteReply, k: 2} # step 132; sent in step 125
    latency: 144.386ms
  - message: {from: n3, to: n2, type: raft/raft.VoteRequest, k: 3} # sent in step 129
    lost: true
  - message: {from: n3, to: n4, type: raft/raft.VoteRequest, k: 3} # sent in step 129
    lost: true
  - message: {from: n3, to: n5, type: raft/raft.VoteRequest, k: 3} # sent in step 129
    lost: true
  - message: {from: n5, to: n2, type: raft/raft.Append, k: 5} # sent in step 132
    lost: true
  - message: {from: n5, to: n3, type: raft/raft.Append, k: 4} # sent in step 132
    lost: true
  - message: {from: n5, to: n4, type: raft/raft.Append, k: 4} # sent in step 132
    lost: true
  - message: {from: n3, to: n2, type: raft/raft.VoteRequest, k: 4} # step 136; sent in step 134
    latency: 1.00202ms
  - message: {from: n3, to: n4, type: raft/raft.VoteRequest, k: 4} # step 137; sent in step 134
    latency: 1.002021ms
  - message: {from: n2, to: n3, type: raft/raft.VoteReply, k: 1} # step 140; sent in step 136
    latency: 1.00202ms
  - message: {from: n4, to: n3, type: raft/raft.VoteReply, k: 2} # step 141; sent in step 137
    latency: 1.004039ms
workload: []
expect: {verdict: violated, properties: {lasting-leader: violated}, causes: ["lasting-leader: … leads term …, the sixth leader since the links failed, although every server reaches a majority"], near: {broken: 38, of: 100, distinct: true}, original: found.yaml, hash: 580b1895abc8099f, build: merged.exe, plan: d335d08005007bd4}
unpinned: # another run with this failure, for regression tests and simctl fixed
  params: {nodes: 5, clients: 1, keys: 1, ops: 2, partial: false, reads: log, batch: 2, window: 0, snapshots: 0, chunk: 2, trailing: -1, mix: all, pace: steady}
  seed: 11
  calm: true
  faults:
    - majorities_ring: {}
      at: 300ms
      for: 2s
  workload: []
