version: 1
scenario: raft
params: {nodes: 5, clients: 1, keys: 1, ops: 200, partial: true, reads: index, prevote: false, checkquorum: false, handover: 0s, batch: 1, window: 0, snapshots: 0, chunk: 65536, trailing: 0, changes: any, every: 30ms, mix: appends, pace: sparse, scale: 1}
seed: 51351
semantics: 6
min_chaos: 744.000001ms
calm: true
faults:
  - pause: {target: n1} # only keeps the node idle
    at: 204.76313ms
    for: 539.236871ms
  - pause: {target: n4} # only keeps the node idle
    at: 213.184917ms
    for: 530.815084ms
overrides:
  - draw: {node: n1, kind: "raft/election timeout", k: 1} # at the start
    value: 170.75909ms
  - draw: {node: n2, kind: "raft/election timeout", k: 1} # at the start
    value: 272.270536ms
  - draw: {node: n5, kind: "raft/election timeout", k: 1} # at the start
    value: 276.506324ms
  - sync: {node: n1, file: raft/log, k: 1} # in step 2
    latency: 500µs
  - sync: {node: n1, file: directory, k: 1} # in step 2
    latency: 500µs
  - sync: {node: n3, file: raft/log, k: 1} # in step 4
    latency: 500µs
  - sync: {node: n3, file: directory, k: 1} # in step 4
    latency: 500µs
  - draw: {node: n3, kind: "raft/election timeout", k: 2} # in step 20
    value: 276.096959ms
  - draw: {node: n2, kind: "raft/election timeout", k: 2} # in step 25
    value: 260.69741ms
  - sync: {node: n2, file: raft/log, k: 4} # in step 25
    latency: 500µs
  - sync: {node: n3, file: raft/log, k: 3} # in step 27
    latency: 500µs
  - message: {from: c1, to: n2, type: kv.Request, k: 1} # step 9; sent in step 1
    latency: 86.76919ms
  - message: {from: n1, to: n2, type: raft/raft.VoteRequest, k: 1} # sent in step 2
    lost: true
  - message: {from: n1, to: n3, type: raft/raft.VoteRequest, k: 1} # step 4; sent in step 2
    latency: 1.00202ms
  - message: {from: n3, to: n1, type: raft/raft.VoteReply, k: 1} # step 6; sent in step 4
    latency: 1.00202ms
  - message: {from: n1, to: n2, type: raft/raft.Append, k: 1} # step 7; sent in step 6
    latency: 1.00202ms
  - message: {from: n1, to: n3, type: raft/raft.Append, k: 1} # sent in step 6
    lost: true
  - message: {from: n2, to: n3, type: raft/raft.VoteReply, k: 1} # sent in step 22
    lost: true
  - message: {from: n2, to: n3, type: raft/raft.VoteRequest, k: 1} # step 27; sent in step 25
    latency: 48.394959ms
  - message: {from: n3, to: n2, type: raft/raft.VoteReply, k: 1} # step 30; sent in step 27
    latency: 211.300431ms
  - message: {from: n2, to: n3, type: raft/raft.Append, k: 1} # sent in step 30; only keeps its receiver idle
    lost: true
  - message: {from: c1, to: n2, type: kv.Request, k: 2} # step 33; sent in step 32
    latency: 1ms
  - message: {from: n2, to: c1, type: kv.Reply, k: 2} # step 34; sent in step 33
    latency: 1ms
  - message: {from: c1, to: n2, type: kv.Request, k: 3} # step 35; sent in step 34
    latency: 1ms
  - message: {from: n2, to: c1, type: kv.Reply, k: 3} # step 36; sent in step 35
    latency: 1ms
workload:
  - {op: c1#1, append: {key: k1}, at: 90ms}
  - {op: c1#2, get: {key: k1}, at: 440ms}
expect: {verdict: violated, properties: {linearizable: violated}, causes: ["linearizable: stale read"], near: {broken: 0, of: 100, distinct: true}, futures: {broken: 5, of: 3000, distinct: true}, original: found.yaml, hash: 0bc476e247ff8d9d, build: merged.exe, plan: ffcc2b0a9f9fc9c1}
unpinned: # another run with this failure, for regression tests and simctl fixed
  params: {nodes: 5, clients: 1, keys: 1, ops: 200, partial: true, reads: index, prevote: false, checkquorum: false, handover: 0s, batch: 1, window: 0, snapshots: 0, chunk: 65536, trailing: 0, changes: any, every: 30ms, mix: appends, pace: sparse, scale: 1}
  seed: 51351
  faults: []
  workload:
    - {op: c1#1, append: {key: k1}, at: 90ms}
    - {op: c1#2, get: {key: k1}, at: 440ms}
