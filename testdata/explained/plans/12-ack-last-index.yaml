version: 1
scenario: raft
params: {nodes: 3, clients: 3, keys: 4, ops: 200, partial: true, reads: index, prevote: true, checkquorum: true, handover: 0s, batch: 2, window: 0, snapshots: 20, chunk: 65536, trailing: 0, changes: none, every: 30ms, mix: appends, pace: bursts, scale: 1}
seed: 58
semantics: 5
min_chaos: 315.528281ms
calm: true
faults: []
overrides:
  - draw: {node: n1, kind: "raft/election timeout", k: 1} # at the start
    value: 150ms
  - draw: {node: n2, kind: "raft/election timeout", k: 1} # at the start
    value: 150ms
  - draw: {node: c2, kind: think, op: 1, k: 1} # at the start
    value: 12.02424ms
  - draw: {node: n2, kind: "raft/election timeout", k: 2} # in step 3
    value: 150ms
  - sync: {node: n1, file: raft/log, k: 1} # in step 5
    latency: 500µs
  - sync: {node: n1, file: directory, k: 1} # in step 5
    latency: 500µs
  - sync: {node: n2, file: raft/log, k: 2} # in step 14
    latency: 500µs
  - sync: {node: n3, file: raft/log, k: 1} # in step 16
    latency: 500µs
  - sync: {node: n3, file: directory, k: 1} # in step 16
    latency: 500µs
  - sync: {node: n3, file: raft/log, k: 2} # in step 19
    latency: 500µs
  - message: {from: c2, to: n3, type: kv.Request, k: 1} # step 21; sent in step 1
    latency: 298.99596ms
  - message: {from: n1, to: n2, type: raft/raft.PreVoteRequest, k: 1} # step 4; sent in step 2
    latency: 1.00202ms
  - message: {from: n1, to: n3, type: raft/raft.PreVoteRequest, k: 1} # sent in step 2
    lost: true
  - message: {from: n2, to: n1, type: raft/raft.PreVoteRequest, k: 1} # sent in step 3
    lost: true
  - message: {from: n2, to: n3, type: raft/raft.PreVoteRequest, k: 1} # sent in step 3
    lost: true
  - message: {from: n3, to: n1, type: raft/raft.PreVoteRequest, k: 1} # sent in step 9
    lost: true
  - message: {from: n3, to: n2, type: raft/raft.PreVoteRequest, k: 1} # sent in step 9
    lost: true
  - message: {from: n2, to: n1, type: raft/raft.PreVoteReply, k: 1} # step 5; sent in step 4
    latency: 1.00202ms
  - message: {from: n1, to: n2, type: raft/raft.VoteRequest, k: 1} # step 7; sent in step 5
    latency: 1.00202ms
  - message: {from: n1, to: n3, type: raft/raft.VoteRequest, k: 1} # sent in step 5
    lost: true
  - message: {from: n2, to: n1, type: raft/raft.VoteReply, k: 1} # step 10; sent in step 7
    latency: 109.02222ms
  - message: {from: n1, to: n2, type: raft/raft.Append, k: 1} # sent in step 10
    lost: true
  - message: {from: n1, to: n3, type: raft/raft.Append, k: 1} # sent in step 10
    lost: true
  - message: {from: n2, to: n1, type: raft/raft.PreVoteRequest, k: 2} # sent in step 12
    lost: true
  - message: {from: n2, to: n3, type: raft/raft.PreVoteRequest, k: 2} # step 13; sent in step 12
    latency: 1.00202ms
  - message: {from: n3, to: n2, type: raft/raft.PreVoteReply, k: 1} # step 14; sent in step 13
    latency: 1.00202ms
  - message: {from: n2, to: n1, type: raft/raft.VoteRequest, k: 1} # sent in step 14
    lost: true
  - message: {from: n2, to: n3, type: raft/raft.VoteRequest, k: 1} # step 16; sent in step 14
    latency: 1.00202ms
  - message: {from: n3, to: n2, type: raft/raft.VoteReply, k: 1} # step 18; sent in step 16
    latency: 1.00202ms
  - message: {from: n2, to: n1, type: raft/raft.Append, k: 1} # sent in step 18
    lost: true
  - message: {from: n2, to: n3, type: raft/raft.Append, k: 1} # step 19; sent in step 18
    latency: 1.00202ms
  - message: {from: n3, to: n2, type: raft/raft.AppendReply, k: 1} # step 23; sent in step 19
    latency: 1.00202ms
  - message: {from: n3, to: c2, type: kv.Reply, k: 1} # step 24; sent in step 21
    latency: 1.00202ms
  - message: {from: c2, to: n2, type: kv.Request, k: 1} # step 25; sent in step 24
    latency: 1.00202ms
  - message: {from: n2, to: n1, type: raft/raft.Append, k: 2} # step 26; sent in step 25
    latency: 1.00202ms
  - message: {from: n1, to: n2, type: raft/raft.AppendReply, k: 1} # step 28; sent in step 26
    latency: 1.00202ms
workload: {c1: 0, c2: 1, c3: 0} # each of these clients is ended after so many operations
expect: {verdict: violated, properties: {raft.match-is-true: violated}, causes: ["raft.match-is-true: … counts entries that … has not persisted"], near: {broken: 0, of: 100, distinct: true}, futures: {broken: 10, of: 500, distinct: true, after: 946, hash: e78c870b8a8bb39a}, original: found.yaml, hash: 32f365ffc72db39a, build: merged.exe, plan: 19e3f48d73eaad30}
unpinned: # another run with this failure, for regression tests and simctl fixed
  params: {nodes: 3, clients: 2, keys: 4, ops: 200, partial: true, reads: index, prevote: true, checkquorum: true, handover: 0s, batch: 2, window: 0, snapshots: 20, chunk: 65536, trailing: 0, changes: none, every: 30ms, mix: appends, pace: bursts, scale: 1}
  seed: 58
  calm: true
  faults:
    - crash: {target: any, was: n2, model: keep-all}
      at: 2.6ms
      for: 2.1688s
    - clog: {target: n2, way: in}
      at: 3.6375s
      for: 1.43595s
    - crash: {target: dirty, was: n3, model: keep-prefix}
      at: 4.1965s
      for: 2.18965s
    - clock_freeze: {target: n2}
      at: 4.5175s
      for: 1.56895s
  workload:
    - {op: c1#1, append: {key: k2}, at: 3.89843296s}
    - {op: c1#2, get: {key: k3}, at: 4.006247808s}
    - {op: c2#1, append: {key: k2}, at: 4.086938941s}
