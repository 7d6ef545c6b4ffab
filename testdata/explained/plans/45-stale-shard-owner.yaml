version: 1
scenario: shard-move
params: {nodes: 3, groups: 2, replicas: 2, snapshots: 0, clients: 3, keys: 9, ops: 200, moves: 10, reads: log}
seed: 1
semantics: 6
min_chaos: 303.530301ms
calm: true
faults:
  - pause: {target: n1} # only keeps the node idle
    at: 100ms
    for: 55.54444ms
  - pause: {target: n2} # after step 20
    at: 199.999999ms
    for: 53.534342ms
  - pause: {target: n3} # only keeps the node idle
    at: 300ms
    for: 3.530301ms
overrides:
  - draw: {node: n1, kind: "g1/election timeout", k: 1} # at the start
    value: 172.379962ms
  - draw: {node: n2, kind: "map/election timeout", k: 1} # at the start
    value: 265.374764ms
  - draw: {node: n3, kind: "g2/election timeout", k: 2} # in step 5
    value: 198.039895ms
  - sync: {node: n3, file: g2/log, k: 1} # in step 5
    latency: 500µs
  - sync: {node: n3, file: directory, k: 1} # in step 5
    latency: 500µs
  - sync: {node: n1, file: g2/log, k: 1} # in step 8
    latency: 500µs
  - sync: {node: n1, file: directory, k: 1} # in step 8
    latency: 500µs
  - draw: {node: n2, kind: "g1/election timeout", k: 2} # in step 11
    value: 260.336801ms
  - sync: {node: n2, file: g1/log, k: 1} # in step 11
    latency: 500µs
  - sync: {node: n2, file: directory, k: 1} # in step 11
    latency: 500µs
  - draw: {node: n1, kind: "map/election timeout", k: 2} # in step 13
    value: 288.227071ms
  - sync: {node: n1, file: map/log, k: 1} # in step 13
    latency: 500µs
  - sync: {node: n1, file: directory, k: 2} # in step 13
    latency: 500µs
  - sync: {node: n1, file: g1/log, k: 1} # in step 15
    latency: 500µs
  - sync: {node: n1, file: directory, k: 3} # in step 15
    latency: 500µs
  - sync: {node: n2, file: map/log, k: 1} # in step 17
    latency: 500µs
  - sync: {node: n2, file: directory, k: 2} # in step 17
    latency: 500µs
  - sync: {node: n3, file: g2/log, k: 2} # in step 22
    latency: 500µs
  - sync: {node: n2, file: g1/log, k: 2} # in step 23
    latency: 500µs
  - sync: {node: n1, file: g2/log, k: 2} # in step 27
    latency: 500µs
  - sync: {node: n1, file: map/log, k: 2} # in step 29
    latency: 500µs
  - sync: {node: n1, file: g1/log, k: 2} # in step 34
    latency: 500µs
  - sync: {node: n2, file: map/log, k: 2} # in step 37
    latency: 500µs
  - sync: {node: n1, file: map/log, k: 3} # in step 43
    latency: 500µs
  - sync: {node: n2, file: map/log, k: 3} # in step 45
    latency: 500µs
  - sync: {node: n3, file: g2/log, k: 3} # in step 49
    latency: 500µs
  - sync: {node: n1, file: g2/log, k: 3} # in step 53
    latency: 500µs
  - sync: {node: n3, file: g2/log, k: 4} # in step 56
    latency: 500µs
  - sync: {node: n1, file: g2/log, k: 4} # in step 60
    latency: 500µs
  - sync: {node: n2, file: g1/log, k: 3} # in step 64
    latency: 500µs
  - sync: {node: n1, file: g1/log, k: 3} # in step 67
    latency: 500µs
  - sync: {node: n2, file: g1/log, k: 4} # in step 73
    latency: 500µs
  - sync: {node: n1, file: g1/log, k: 4} # in step 75
    latency: 500µs
  - message: {from: n3, to: n2, type: shard.MapRequest, k: 1} # sent in step 2
    lost: true
  - message: {from: n3, to: n1, type: g2/raft.VoteRequest, k: 1} # step 8; sent in step 5
    latency: 1.638166ms
  - message: {from: n1, to: n2, type: shard.MapRequest, k: 1} # sent in step 7
    lost: true
  - message: {from: n1, to: n3, type: g2/raft.VoteReply, k: 1} # step 22; sent in step 8
    latency: 96.98788ms
  - message: {from: c4, to: n1, type: shard.Change, k: 1} # sent in step 10
    lost: true
  - message: {from: c4, to: n1, type: shard.MapRequest, k: 1} # step 18; sent in step 10
    latency: 3.84691ms
  - message: {from: n2, to: n1, type: g1/raft.VoteRequest, k: 1} # step 15; sent in step 11
    latency: 1.34865ms
  - message: {from: n1, to: n2, type: map/raft.VoteRequest, k: 1} # step 17; sent in step 13
    latency: 1.004041ms
  - message: {from: n1, to: n2, type: g1/raft.VoteReply, k: 1} # step 23; sent in step 15
    latency: 33.653794ms
  - message: {from: n1, to: c4, type: shard.Map, k: 1} # step 20; sent in step 18
    latency: 1.00202ms
  - message: {from: n2, to: n1, type: map/raft.VoteReply, k: 1} # step 29; sent in step 17
    latency: 87.694194ms
  - message: {from: n3, to: n1, type: shard.MapRequest, k: 1} # sent in step 21
    lost: true
  - message: {from: n3, to: n1, type: g2/raft.Append, k: 1} # step 27; sent in step 22
    latency: 1.00202ms
  - message: {from: n2, to: n1, type: g1/raft.Append, k: 1} # step 34; sent in step 23
    latency: 2.016159ms
  - message: {from: n2, to: n1, type: shard.MapRequest, k: 1} # sent in step 24
    lost: true
  - message: {from: n1, to: n3, type: g2/raft.AppendReply, k: 1} # step 36; sent in step 27
    latency: 1.014141ms
  - message: {from: n1, to: n2, type: map/raft.Append, k: 1} # step 37; sent in step 29
    latency: 1.010102ms
  - message: {from: n1, to: n2, type: g1/raft.AppendReply, k: 1} # step 39; sent in step 34
    latency: 1.00202ms
  - message: {from: n2, to: n1, type: map/raft.AppendReply, k: 1} # step 40; sent in step 37
    latency: 1ms
  - message: {from: c4, to: n2, type: shard.Change, k: 1} # step 42; sent in step 41
    latency: 1.00202ms
  - message: {from: c4, to: n2, type: shard.MapRequest, k: 1} # sent in step 41
    lost: true
  - message: {from: n2, to: n1, type: shard.Change, k: 1} # step 43; sent in step 42
    latency: 1.00202ms
  - message: {from: n1, to: n2, type: map/raft.Append, k: 2} # step 45; sent in step 43
    latency: 1.00202ms
  - message: {from: n2, to: n1, type: map/raft.AppendReply, k: 2} # step 47; sent in step 45
    latency: 1.00202ms
  - message: {from: n1, to: n2, type: shard.Map, k: 1} # sent in step 47
    lost: true
  - message: {from: n1, to: n3, type: shard.Map, k: 1} # step 49; sent in step 47
    latency: 1.00202ms
  - message: {from: n3, to: n1, type: g2/raft.Append, k: 2} # step 53; sent in step 49
    latency: 18.141675ms
  - message: {from: c1, to: n1, type: shard.Request, k: 1} # step 52; sent in step 51
    latency: 1.00202ms
  - message: {from: n1, to: c1, type: shard.Reply, k: 1} # step 55; sent in step 52
    latency: 1.00202ms
  - message: {from: n1, to: n3, type: g2/raft.AppendReply, k: 2} # step 58; sent in step 53
    latency: 2.00606ms
  - message: {from: c1, to: n3, type: shard.Request, k: 1} # step 56; sent in step 55
    latency: 1.00202ms
  - message: {from: n3, to: n1, type: shard.Copy, k: 1} # step 59; sent in step 58
    latency: 1.00202ms
  - message: {from: n3, to: n1, type: g2/raft.Append, k: 3} # step 60; sent in step 58
    latency: 1.00404ms
  - message: {from: n1, to: n3, type: shard.CopyReply, k: 1} # step 62; sent in step 59
    latency: 1.00202ms
  - message: {from: n1, to: n3, type: g2/raft.AppendReply, k: 3} # step 63; sent in step 60
    latency: 1.00202ms
  - message: {from: n3, to: n2, type: shard.Copy, k: 1} # step 64; sent in step 62
    latency: 1.00202ms
  - message: {from: n3, to: c1, type: shard.Reply, k: 1} # step 66; sent in step 63
    latency: 1.00202ms
  - message: {from: n2, to: n1, type: g1/raft.Append, k: 2} # step 67; sent in step 64
    latency: 1.00202ms
  - message: {from: c1, to: n3, type: shard.Request, k: 2} # step 69; sent in step 66
    latency: 1.00202ms
  - message: {from: n1, to: n2, type: g1/raft.AppendReply, k: 2} # step 70; sent in step 67
    latency: 1.00202ms
  - message: {from: n3, to: c1, type: shard.Reply, k: 2} # step 72; sent in step 69
    latency: 1.00202ms
  - message: {from: c1, to: n2, type: shard.Request, k: 1} # step 73; sent in step 72
    latency: 1.00202ms
  - message: {from: n2, to: n1, type: g1/raft.Append, k: 3} # step 75; sent in step 73
    latency: 1.00202ms
  - message: {from: n1, to: n2, type: g1/raft.AppendReply, k: 3} # step 77; sent in step 75
    latency: 1.00202ms
  - message: {from: n2, to: c1, type: shard.Reply, k: 1} # step 78; sent in step 77
    latency: 1.00202ms
workload:
  - {op: c1#1, put: {key: k5}, at: 290ms}
  - {op: c1#2, get: {key: k5}, at: 290ms}
expect: {verdict: violated, properties: {linearizable: violated}, causes: ["linearizable: stale read"], near: {broken: 8, of: 100, distinct: true}, original: found.yaml, hash: 03bf9b282a04d9d3, build: merged.exe, plan: 13fdbf5a503a618c}
unpinned: # another run with this failure, for regression tests and simctl fixed
  params: {nodes: 3, groups: 2, replicas: 2, snapshots: 0, clients: 3, keys: 9, ops: 200, moves: 10, reads: log}
  seed: 1
  calm: true
  faults: []
  workload:
    - {op: c1#1, put: {key: k5}, at: 290ms}
    - {op: c1#2, get: {key: k5}, at: 290ms}
