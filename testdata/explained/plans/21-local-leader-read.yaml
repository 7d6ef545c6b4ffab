version: 1
scenario: raft
params: {nodes: 5, clients: 1, keys: 1, ops: 200, partial: true, reads: index, prevote: false, checkquorum: false, handover: 0s, batch: 1, window: 0, snapshots: 0, chunk: 65536, trailing: 0, changes: any, every: 30ms, mix: appends, pace: sparse, scale: 1}
seed: 51351
semantics: 6
min_chaos: 744.008081ms
calm: true
faults:
  - pause: {target: n1} # only keeps the node idle
    at: 242.528752ms
    for: 501.479329ms
  - pause: {target: n4} # only keeps the node idle
    at: 243.812003ms
    for: 500.196078ms
overrides:
  - draw: {node: n1, kind: "raft/election timeout", k: 1} # at the start
    value: 208.524712ms
  - draw: {node: n3, kind: "raft/election timeout", k: 1} # at the start
    value: 288.176709ms
  - draw: {node: n4, kind: "raft/election timeout", k: 1} # at the start
    value: 243.812003ms
  - draw: {node: n5, kind: "raft/election timeout", k: 1} # at the start
    value: 266.267255ms
  - sync: {node: n1, file: raft/log, k: 1} # in step 2
    latency: 500µs
  - sync: {node: n1, file: directory, k: 1} # in step 2
    latency: 500µs
  - sync: {node: n3, file: raft/log, k: 1} # in step 4
    latency: 500µs
  - sync: {node: n3, file: directory, k: 1} # in step 4
    latency: 500µs
  - draw: {node: n2, kind: "raft/election timeout", k: 2} # in step 21
    value: 287.8052ms
  - message: {from: c1, to: n2, type: kv.Request, k: 1} # step 9; sent in step 1
    latency: 124.534812ms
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
  - message: {from: n2, to: n3, type: raft/raft.VoteRequest, k: 1} # step 23; sent in step 21
    latency: 7.88934ms
  - message: {from: n3, to: n2, type: raft/raft.VoteReply, k: 1} # step 26; sent in step 23
    latency: 257.676709ms
  - message: {from: n2, to: n3, type: raft/raft.Append, k: 1} # sent in step 26; only keeps its receiver idle
    lost: true
  - message: {from: c1, to: n2, type: kv.Request, k: 2} # step 29; sent in step 28
    latency: 1.00202ms
  - message: {from: n2, to: c1, type: kv.Reply, k: 2} # step 30; sent in step 29
    latency: 1.00202ms
  - message: {from: c1, to: n2, type: kv.Request, k: 3} # step 31; sent in step 30
    latency: 1.00202ms
  - message: {from: n2, to: c1, type: kv.Reply, k: 3} # step 32; sent in step 31
    latency: 1.00202ms
workload:
  - {op: c1#1, append: {key: k1}, at: 90ms}
  - {op: c1#2, get: {key: k1}, at: 440ms}
expect: {verdict: violated, properties: {linearizable: violated}, causes: ["linearizable: stale read"], near: {broken: 0, of: 100, distinct: true}, futures: {broken: 5, of: 3000, distinct: true}, original: found.yaml, hash: bab319a0d8f39aa7, build: merged.exe, plan: 74f372de674e4de0}
unpinned: # another run with this failure, for regression tests and simctl fixed
  params: {nodes: 5, clients: 1, keys: 1, ops: 200, partial: true, reads: index, prevote: false, checkquorum: false, handover: 0s, batch: 1, window: 0, snapshots: 0, chunk: 65536, trailing: 0, changes: any, every: 30ms, mix: appends, pace: sparse, scale: 1}
  seed: 51351
  faults: []
  workload:
    - {op: c1#1, append: {key: k1}, at: 90ms}
    - {op: c1#2, get: {key: k1}, at: 440ms}
