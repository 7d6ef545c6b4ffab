version: 1
scenario: raft
params: {nodes: 5, clients: 1, keys: 1, ops: 200, partial: true, reads: index, prevote: false, checkquorum: false, handover: 0s, batch: 1, window: 0, snapshots: 0, chunk: 65536, trailing: 0, changes: any, every: 30ms, mix: appends, pace: sparse, scale: 1}
seed: 14575
semantics: 6
min_chaos: 393.643504ms
calm: true
faults:
  - pause: {target: n5} # only keeps the node idle
    at: 184.971748ms
    for: 208.671756ms
  - crash: {target: n1} # step 14
    at: 220.349508ms
    for: 2.02µs
overrides:
  - draw: {node: n1, kind: "raft/election timeout", k: 1} # at the start
    value: 213.839408ms
  - draw: {node: n5, kind: "raft/election timeout", k: 1} # at the start
    value: 184.971748ms
  - sync: {node: n1, file: raft/log, k: 1} # in step 4
    latency: 500µs
  - sync: {node: n1, file: directory, k: 1} # in step 4
    latency: 500µs
  - sync: {node: n2, file: raft/log, k: 1} # in step 7
    latency: 500µs
  - sync: {node: n2, file: directory, k: 1} # in step 7
    latency: 500µs
  - sync: {node: n3, file: raft/log, k: 2} # in step 10
    latency: 500µs
  - draw: {node: n1, kind: "raft/election timeout", k: 3} # in step 15
    value: 164.773795ms
  - sync: {node: n1, file: raft/log, k: 4} # in step 18
    latency: 500µs
  - sync: {node: n2, file: raft/log, k: 2} # in step 20
    latency: 500µs
  - sync: {node: n3, file: raft/log, k: 3} # in step 23
    latency: 500µs
  - message: {from: c1, to: n2, type: kv.Request, k: 1} # sent in step 1
    lost: true
  - message: {from: n3, to: n1, type: raft/raft.VoteRequest, k: 1} # sent in step 2
    lost: true
  - message: {from: n3, to: n2, type: raft/raft.VoteRequest, k: 1} # sent in step 2
    lost: true
  - message: {from: n1, to: n2, type: raft/raft.VoteRequest, k: 1} # step 7; sent in step 4
    latency: 1.00202ms
  - message: {from: n1, to: n3, type: raft/raft.VoteRequest, k: 1} # sent in step 4
    lost: true
  - message: {from: n2, to: n1, type: raft/raft.VoteReply, k: 1} # step 9; sent in step 7
    latency: 1.00202ms
  - message: {from: n1, to: n2, type: raft/raft.Append, k: 1} # sent in step 9
    lost: true
  - message: {from: n1, to: n3, type: raft/raft.Append, k: 1} # step 10; sent in step 9
    latency: 1.00202ms
  - message: {from: n3, to: n1, type: raft/raft.AppendReply, k: 1} # step 13; sent in step 10
    latency: 1.00202ms
  - message: {from: c1, to: n3, type: kv.Request, k: 1} # step 25; sent in step 17
    latency: 44.635423ms
  - message: {from: n1, to: n2, type: raft/raft.VoteRequest, k: 2} # step 20; sent in step 18
    latency: 1.00202ms
  - message: {from: n1, to: n3, type: raft/raft.VoteRequest, k: 2} # sent in step 18
    lost: true
  - message: {from: n2, to: n1, type: raft/raft.VoteReply, k: 2} # step 22; sent in step 20
    latency: 1.00202ms
  - message: {from: n1, to: n2, type: raft/raft.Append, k: 2} # sent in step 22; only keeps its receiver idle
    lost: true
  - message: {from: n1, to: n3, type: raft/raft.Append, k: 2} # step 23; sent in step 22
    latency: 1.00202ms
  - message: {from: n3, to: c1, type: kv.Reply, k: 1} # step 27; sent in step 25
    latency: 1.00202ms
  - message: {from: c1, to: n1, type: kv.Request, k: 1} # step 28; sent in step 27
    latency: 1.00202ms
  - message: {from: n1, to: n3, type: raft/raft.Append, k: 3} # step 29; sent in step 28
    latency: 1.00202ms
  - message: {from: n3, to: n1, type: raft/raft.AppendReply, k: 3} # step 30; sent in step 29
    latency: 1.00202ms
workload:
  - {op: c1#1, get: {key: k1}, at: 45ms}
expect: {verdict: violated, properties: {raft.read-is-current: violated}, causes: ["raft.read-is-current: … serves a read that misses a committed entry"], near: {broken: 2, of: 100, distinct: true}, futures: {broken: 10, of: 263, distinct: true}, original: found.yaml, hash: 7812b9a53f63b28e, build: merged.exe, plan: 5bb428a321afa5b8}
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
