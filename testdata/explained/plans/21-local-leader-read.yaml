version: 1
scenario: raft
params: {nodes: 5, clients: 1, keys: 1, ops: 200, partial: true, reads: index, prevote: false, checkquorum: false, handover: 0s, batch: 1, window: 0, snapshots: 0, chunk: 65536, trailing: 0, changes: any, every: 30ms, mix: appends, pace: sparse, scale: 1}
seed: 51351
semantics: 5
min_chaos: 744.032319ms
calm: true
faults:
  - pause: {target: n1} # only keeps the node idle
    at: 184.00404ms
    for: 560.028279ms
  - pause: {target: n4} # only keeps the node idle
    at: 290ms
    for: 454.032319ms
overrides:
  - draw: {node: n1, kind: "raft/election timeout", k: 1} # at the start
    value: 150ms
  - draw: {node: n2, kind: "raft/election timeout", k: 1} # at the start
    value: 264.518178ms
  - draw: {node: n3, kind: "raft/election timeout", k: 1} # at the start
    value: 290ms
  - draw: {node: n4, kind: "raft/election timeout", k: 1} # at the start
    value: 290ms
  - draw: {node: n5, kind: "raft/election timeout", k: 1} # at the start
    value: 290ms
  - sync: {node: n1, file: raft/log, k: 1} # in step 2
    latency: 500µs
  - sync: {node: n1, file: directory, k: 1} # in step 2
    latency: 500µs
  - sync: {node: n3, file: raft/log, k: 1} # in step 4
    latency: 500µs
  - sync: {node: n3, file: directory, k: 1} # in step 4
    latency: 500µs
  - draw: {node: n2, kind: "raft/election timeout", k: 2} # in step 20
    value: 290ms
  - sync: {node: n2, file: raft/log, k: 3} # in step 20
    latency: 500µs
  - sync: {node: n3, file: raft/log, k: 2} # in step 23
    latency: 500µs
  - message: {from: c1, to: n2, type: kv.Request, k: 1} # step 9; sent in step 1
    latency: 66.0101ms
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
  - message: {from: n2, to: n3, type: raft/raft.VoteRequest, k: 1} # step 23; sent in step 20
    latency: 1.00202ms
  - message: {from: n3, to: n2, type: raft/raft.VoteReply, k: 1} # step 26; sent in step 23
    latency: 287.99596ms
  - message: {from: n2, to: n3, type: raft/raft.Append, k: 1} # sent in step 26
    lost: true
  - message: {from: n3, to: n2, type: raft/raft.VoteRequest, k: 1} # sent in step 27
    lost: true
  - message: {from: c1, to: n2, type: kv.Request, k: 2} # step 31; sent in step 30
    latency: 1.026258ms
  - message: {from: n2, to: c1, type: kv.Reply, k: 2} # step 32; sent in step 31
    latency: 1.00202ms
  - message: {from: c1, to: n2, type: kv.Request, k: 3} # step 33; sent in step 32
    latency: 1.00202ms
  - message: {from: n2, to: c1, type: kv.Reply, k: 3} # step 34; sent in step 33
    latency: 1.00202ms
workload:
  - {op: c1#1, append: {key: k1}, at: 90ms}
  - {op: c1#2, get: {key: k1}, at: 440ms}
expect: {verdict: violated, properties: {linearizable: violated}, causes: ["linearizable: stale read"], near: {broken: 0, of: 100, distinct: true}, futures: {broken: 5, of: 3000, distinct: true}, original: found.yaml, hash: 7e1780a1fae9189d, build: merged.exe, plan: 23391c2f441590ee}
unpinned: # another run with this failure, for regression tests and simctl fixed
  params: {nodes: 5, clients: 1, keys: 1, ops: 200, partial: true, reads: index, prevote: false, checkquorum: false, handover: 0s, batch: 1, window: 0, snapshots: 0, chunk: 65536, trailing: 0, changes: any, every: 30ms, mix: appends, pace: sparse, scale: 1}
  seed: 51351
  faults: []
  workload:
    - {op: c1#1, append: {key: k1}, at: 90ms}
    - {op: c1#2, get: {key: k1}, at: 440ms}
