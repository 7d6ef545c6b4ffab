version: 1
scenario: shard-move
params: {nodes: 3, groups: 2, replicas: 2, snapshots: 0, clients: 3, keys: 9, ops: 200, moves: 10, reads: log}
seed: 1
semantics: 6
min_chaos: 305.000003ms
calm: true
faults:
  - pause: {target: n1} # only keeps the node idle
    at: 100ms
    for: 56.488336ms
  - pause: {target: n2} # after step 19
    at: 199.999999ms
    for: 56.488338ms
  - pause: {target: n3} # only keeps the node idle
    at: 300ms
    for: 5.000003ms
overrides:
  - draw: {node: n1, kind: "map/election timeout", k: 1} # at the start
    value: 156.488336ms
  - draw: {node: n1, kind: "g1/election timeout", k: 1} # at the start
    value: 251.824501ms
  - draw: {node: n1, kind: "g2/election timeout", k: 1} # at the start
    value: 234.102151ms
  - draw: {node: n2, kind: "map/election timeout", k: 1} # at the start
    value: 205.297825ms
  - draw: {node: n3, kind: "g2/election timeout", k: 1} # at the start
    value: 168.770993ms
  - draw: {node: c4, kind: pause, k: 1} # at the start
    value: 49.61812ms
  - draw: {node: n1, kind: "map/election timeout", k: 2} # in step 8
    value: 182.212224ms
  - sync: {node: n1, file: map/log, k: 1} # in step 8
    latency: 500µs
  - sync: {node: n1, file: directory, k: 1} # in step 8
    latency: 500µs
  - draw: {node: n2, kind: "g1/election timeout", k: 2} # in step 10
    value: 206.470451ms
  - sync: {node: n2, file: g1/log, k: 1} # in step 10
    latency: 500µs
  - sync: {node: n2, file: directory, k: 1} # in step 10
    latency: 500µs
  - sync: {node: n1, file: g1/log, k: 1} # in step 12
    latency: 500µs
  - sync: {node: n1, file: directory, k: 2} # in step 12
    latency: 500µs
  - sync: {node: n2, file: map/log, k: 1} # in step 14
    latency: 500µs
  - sync: {node: n2, file: directory, k: 2} # in step 14
    latency: 500µs
  - draw: {node: n3, kind: "g2/election timeout", k: 2} # in step 16
    value: 253.471415ms
  - sync: {node: n3, file: g2/log, k: 1} # in step 16
    latency: 500µs
  - sync: {node: n3, file: directory, k: 1} # in step 16
    latency: 500µs
  - sync: {node: n1, file: g2/log, k: 1} # in step 18
    latency: 500µs
  - sync: {node: n1, file: directory, k: 3} # in step 18
    latency: 500µs
  - sync: {node: n2, file: g1/log, k: 2} # in step 25
    latency: 500µs
  - sync: {node: n3, file: g2/log, k: 2} # in step 28
    latency: 500µs
  - sync: {node: n1, file: g2/log, k: 2} # in step 30
    latency: 500µs
  - sync: {node: n1, file: map/log, k: 2} # in step 32
    latency: 500µs
  - sync: {node: n1, file: g1/log, k: 2} # in step 34
    latency: 500µs
  - sync: {node: n2, file: map/log, k: 2} # in step 36
    latency: 500µs
  - sync: {node: n1, file: map/log, k: 3} # in step 38
    latency: 500µs
  - sync: {node: n2, file: map/log, k: 3} # in step 42
    latency: 500µs
  - sync: {node: n3, file: g2/log, k: 3} # in step 46
    latency: 500µs
  - sync: {node: n3, file: g2/log, k: 4} # in step 51
    latency: 500µs
  - sync: {node: n1, file: g2/log, k: 3} # in step 54
    latency: 500µs
  - sync: {node: n2, file: g1/log, k: 3} # in step 61
    latency: 500µs
  - sync: {node: n1, file: g1/log, k: 3} # in step 64
    latency: 500µs
  - sync: {node: n2, file: g1/log, k: 4} # in step 68
    latency: 500µs
  - sync: {node: n1, file: g1/log, k: 4} # in step 70
    latency: 500µs
  - message: {from: c4, to: n1, type: shard.Change, k: 1} # step 38; sent in step 1
    latency: 211.370222ms
  - message: {from: c4, to: n1, type: shard.MapRequest, k: 1} # sent in step 1
    lost: true
  - message: {from: n3, to: n2, type: shard.MapRequest, k: 1} # sent in step 3
    lost: true
  - message: {from: n1, to: n2, type: shard.MapRequest, k: 1} # sent in step 7
    lost: true
  - message: {from: n1, to: n2, type: map/raft.VoteRequest, k: 1} # step 14; sent in step 8
    latency: 8.50922ms
  - message: {from: n2, to: n1, type: g1/raft.VoteRequest, k: 1} # step 12; sent in step 10
    latency: 1ms
  - message: {from: n1, to: n2, type: g1/raft.VoteReply, k: 1} # step 25; sent in step 12
    latency: 34.002444ms
  - message: {from: n2, to: n1, type: map/raft.VoteReply, k: 1} # step 32; sent in step 14
    latency: 91.490783ms
  - message: {from: n3, to: n1, type: g2/raft.VoteRequest, k: 1} # step 18; sent in step 16
    latency: 1ms
  - message: {from: n1, to: n3, type: g2/raft.VoteReply, k: 1} # step 28; sent in step 18
    latency: 85.217345ms
  - message: {from: n3, to: n1, type: shard.MapRequest, k: 1} # sent in step 20
    lost: true
  - message: {from: c4, to: n2, type: shard.Change, k: 1} # sent in step 21
    lost: true
  - message: {from: c4, to: n2, type: shard.MapRequest, k: 1} # sent in step 21
    lost: true
  - message: {from: n2, to: n1, type: g1/raft.Append, k: 1} # step 34; sent in step 25
    latency: 2.500003ms
  - message: {from: n2, to: n1, type: shard.MapRequest, k: 1} # sent in step 26
    lost: true
  - message: {from: n3, to: n1, type: g2/raft.Append, k: 1} # step 30; sent in step 28
    latency: 1ms
  - message: {from: n1, to: n3, type: g2/raft.AppendReply, k: 1} # step 53; sent in step 30
    latency: 35.011663ms
  - message: {from: n1, to: n2, type: map/raft.Append, k: 1} # step 36; sent in step 32
    latency: 1.000002ms
  - message: {from: n1, to: n2, type: shard.Map, k: 1} # sent in step 44
    lost: true
  - message: {from: c1, to: n1, type: shard.Request, k: 1} # step 49; sent in step 48
    latency: 1ms
  - message: {from: n1, to: c1, type: shard.Reply, k: 1} # step 50; sent in step 49
    latency: 1ms
  - message: {from: c1, to: n3, type: shard.Request, k: 1} # step 51; sent in step 50
    latency: 1ms
  - message: {from: n3, to: n1, type: g2/raft.Append, k: 2} # step 54; sent in step 53
    latency: 1ms
  - message: {from: n1, to: n3, type: g2/raft.AppendReply, k: 2} # step 56; sent in step 54
    latency: 1ms
  - message: {from: n3, to: n1, type: shard.Copy, k: 1} # step 57; sent in step 56
    latency: 1ms
  - message: {from: n3, to: c1, type: shard.Reply, k: 1} # step 58; sent in step 56
    latency: 1.000001ms
  - message: {from: n1, to: n3, type: shard.CopyReply, k: 1} # step 59; sent in step 57
    latency: 1ms
  - message: {from: c1, to: n3, type: shard.Request, k: 2} # step 60; sent in step 58
    latency: 1ms
  - message: {from: n3, to: n2, type: shard.Copy, k: 1} # step 61; sent in step 59
    latency: 1ms
  - message: {from: n3, to: c1, type: shard.Reply, k: 2} # step 62; sent in step 60
    latency: 1ms
  - message: {from: n2, to: n1, type: g1/raft.Append, k: 2} # step 64; sent in step 61
    latency: 1ms
  - message: {from: c1, to: n2, type: shard.Request, k: 1} # step 68; sent in step 62
    latency: 2.5ms
  - message: {from: n1, to: n2, type: g1/raft.AppendReply, k: 2} # step 66; sent in step 64
    latency: 1ms
  - message: {from: n2, to: n1, type: g1/raft.Append, k: 3} # step 70; sent in step 68
    latency: 1ms
  - message: {from: n1, to: n2, type: g1/raft.AppendReply, k: 3} # step 72; sent in step 70
    latency: 1ms
  - message: {from: n2, to: c1, type: shard.Reply, k: 1} # step 73; sent in step 72
    latency: 1ms
workload:
  - {op: c1#1, put: {key: k5}, at: 290ms}
  - {op: c1#2, get: {key: k5}, at: 290ms}
expect: {verdict: violated, properties: {linearizable: violated}, causes: ["linearizable: stale read"], near: {broken: 8, of: 100, distinct: true}, original: found.yaml, hash: 17fd528ab5bd6315, build: merged.exe, plan: 72c7ea5092716811}
unpinned: # another run with this failure, for regression tests and simctl fixed
  params: {nodes: 3, groups: 2, replicas: 2, snapshots: 0, clients: 3, keys: 9, ops: 200, moves: 10, reads: log}
  seed: 1
  calm: true
  faults: []
  workload:
    - {op: c1#1, put: {key: k5}, at: 290ms}
    - {op: c1#2, get: {key: k5}, at: 290ms}
