version: 1
scenario: raft
params: {nodes: 5, clients: 1, keys: 1, ops: 200, partial: true, reads: index, prevote: false, checkquorum: false, handover: 0s, batch: 1, window: 0, snapshots: 0, chunk: 65536, trailing: 0, changes: any, every: 30ms, mix: appends, pace: sparse, scale: 1}
seed: 14575
semantics: 5
min_chaos: 374.500004ms
calm: true
faults:
  - crash: {target: n1, model: torn-tail} # step 13
    at: 180.750001ms
    for: 1ns
  - pause: {target: n4} # only keeps the node idle
    at: 290ms
    for: 84.500004ms
  - pause: {target: n5} # only keeps the node idle
    at: 290ms
    for: 84.500004ms
overrides:
  - draw: {node: n1, kind: "raft/election timeout", k: 1} # at the start
    value: 150ms
  - draw: {node: n3, kind: "raft/election timeout", k: 1} # at the start
    value: 290ms
  - draw: {node: n4, kind: "raft/election timeout", k: 1} # at the start
    value: 290ms
  - draw: {node: n5, kind: "raft/election timeout", k: 1} # at the start
    value: 290ms
  - draw: {node: n1, kind: "raft/election timeout", k: 3} # in step 14
    value: 150ms
  - message: {from: c1, to: n2, type: kv.Request, k: 1} # sent in step 1
    lost: true
  - message: {from: n1, to: n2, type: raft/raft.VoteRequest, k: 1} # sent in step 2
    lost: true
  - message: {from: n2, to: n1, type: raft/raft.AppendReply, k: 1} # sent in step 8
    lost: true
  - message: {from: n1, to: n3, type: raft/raft.VoteRequest, k: 2} # sent in step 16
    lost: true
  - message: {from: c1, to: n3, type: kv.Request, k: 1} # step 25; sent in step 20
    latency: 7.500003ms
  - message: {from: n1, to: n2, type: raft/raft.Append, k: 2} # sent in step 21; only keeps its receiver idle
    lost: true
  - message: {from: n3, to: n1, type: raft/raft.AppendReply, k: 2} # sent in step 23
    lost: true
  - message: {from: n1, to: n2, type: raft/raft.Append, k: 3} # sent in step 27; only keeps its receiver idle
    lost: true
workload:
  - {op: c1#1, get: {key: k1}, at: 45ms}
expect: {verdict: violated, properties: {raft.read-is-current: violated}, causes: ["raft.read-is-current: … serves a read that misses a committed entry"], near: {broken: 2, of: 100, distinct: true}, futures: {broken: 10, of: 263, distinct: true}, original: found.yaml, hash: 82b4371ce2d1a3b9, build: merged.exe, plan: 1025e434f7dc8d21}
unpinned: # another run with this failure, for regression tests and simctl fixed
  params: {nodes: 5, clients: 1, keys: 1, ops: 200, partial: true, reads: index, prevote: false, checkquorum: false, handover: 0s, batch: 1, window: 0, snapshots: 0, chunk: 65536, trailing: 0, changes: any, every: 30ms, mix: appends, pace: sparse, scale: 1}
  seed: 14575
  calm: true
  faults:
    - hold: {target: [n1, n2], way: in, peers: [n3, n4, n5]}
      at: 154ms
      for: 33ms
    - hold: {target: n1, peers: [n2, n3, n4, n5]}
      at: 220ms
      for: 61ms
    - crash: {target: [n1, n3], model: keep-all}
      at: 281ms
      for: 28ms
  workload:
    - {op: c1#1, get: {key: k1}, at: 45ms}
