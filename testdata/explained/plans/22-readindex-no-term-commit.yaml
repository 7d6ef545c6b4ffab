version: 1
scenario: raft
params: {nodes: 5, clients: 1, keys: 1, ops: 200, partial: true, reads: index, prevote: false, checkquorum: false, handover: 0s, batch: 1, window: 0, snapshots: 0, chunk: 65536, trailing: 0, changes: any, every: 30ms, mix: appends, pace: sparse, scale: 1}
seed: 14575
semantics: 6
min_chaos: 323.90995ms
calm: true
faults:
  - crash: {target: n3, model: keep-all} # step 11
    at: 157.096786ms
    for: 2.02µs
overrides:
  - draw: {node: n1, kind: "raft/election timeout", k: 1} # at the start
    value: 160.299023ms
  - draw: {node: n3, kind: "raft/election timeout", k: 1} # at the start
    value: 150.086686ms
  - sync: {node: n3, file: raft/log, k: 1} # in step 2
    latency: 500µs
  - sync: {node: n3, file: directory, k: 1} # in step 2
    latency: 500µs
  - sync: {node: n2, file: raft/log, k: 1} # in step 4
    latency: 500µs
  - sync: {node: n2, file: directory, k: 1} # in step 4
    latency: 500µs
  - sync: {node: n1, file: raft/log, k: 1} # in step 7
    latency: 500µs
  - sync: {node: n1, file: directory, k: 1} # in step 7
    latency: 500µs
  - draw: {node: n3, kind: "raft/election timeout", k: 3} # in step 12
    value: 171.060815ms
  - sync: {node: n1, file: raft/log, k: 2} # in step 16
    latency: 500µs
  - sync: {node: n3, file: raft/log, k: 4} # in step 18
    latency: 500µs
  - message: {from: c1, to: n2, type: kv.Request, k: 1} # step 22; sent in step 1
    latency: 274.901869ms
  - message: {from: n3, to: n1, type: raft/raft.VoteRequest, k: 1} # sent in step 2
    lost: true
  - message: {from: n3, to: n2, type: raft/raft.VoteRequest, k: 1} # step 4; sent in step 2
    latency: 1.00202ms
  - message: {from: n2, to: n3, type: raft/raft.VoteReply, k: 1} # step 6; sent in step 4
    latency: 1.00202ms
  - message: {from: n3, to: n1, type: raft/raft.Append, k: 1} # step 7; sent in step 6
    latency: 1.00202ms
  - message: {from: n3, to: n2, type: raft/raft.Append, k: 1} # sent in step 6
    lost: true
  - message: {from: n1, to: n3, type: raft/raft.AppendReply, k: 1} # step 10; sent in step 7
    latency: 1.00202ms
  - message: {from: n1, to: n2, type: raft/raft.VoteRequest, k: 1} # sent in step 16
    lost: true
  - message: {from: n1, to: n3, type: raft/raft.VoteRequest, k: 1} # step 18; sent in step 16
    latency: 1.00202ms
  - message: {from: n3, to: n1, type: raft/raft.VoteReply, k: 1} # step 20; sent in step 18
    latency: 1.00202ms
  - message: {from: n1, to: n2, type: raft/raft.Append, k: 1} # step 21; sent in step 20
    latency: 1.00202ms
  - message: {from: n1, to: n3, type: raft/raft.Append, k: 1} # sent in step 20
    lost: true
  - message: {from: n2, to: c1, type: kv.Reply, k: 1} # step 25; sent in step 22
    latency: 1.00202ms
  - message: {from: c1, to: n1, type: kv.Request, k: 1} # step 26; sent in step 25
    latency: 1.00202ms
  - message: {from: n1, to: n3, type: raft/raft.Append, k: 2} # step 27; sent in step 26
    latency: 1.00202ms
  - message: {from: n3, to: n1, type: raft/raft.AppendReply, k: 1} # step 28; sent in step 27
    latency: 1.00202ms
workload:
  - {op: c1#1, get: {key: k1}, at: 45ms}
expect: {verdict: violated, properties: {raft.read-is-current: violated}, causes: ["raft.read-is-current: … serves a read that misses a committed entry"], near: {broken: 2, of: 100, distinct: true}, futures: {broken: 10, of: 263, distinct: true}, original: found.yaml, hash: 81f3540c3d738500, build: merged.exe, plan: 5183f4feab756245}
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
