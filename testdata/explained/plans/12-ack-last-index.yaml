version: 1
scenario: raft
params: {nodes: 3, clients: 3, keys: 4, ops: 200, partial: true, reads: index, prevote: true, checkquorum: true, handover: 0s, batch: 2, window: 0, snapshots: 20, chunk: 65536, trailing: 0, changes: none, every: 30ms, mix: appends, pace: bursts, scale: 1}
seed: 58
semantics: 6
min_chaos: 493.278545ms
calm: true
faults:
  - pause: {target: n1} # after step 15
    at: 230.278542ms
    for: 258.500003ms
overrides:
  - draw: {node: n1, kind: "raft/election timeout", k: 1} # at the start
    value: 174.278543ms
  - draw: {node: n3, kind: "raft/election timeout", k: 1} # at the start
    value: 286.944499ms
  - draw: {node: c2, kind: kind, op: 1, k: 1} # in step 1
    value: 2
  - sync: {node: n1, file: raft/log, k: 1} # in step 4
    latency: 500µs
  - sync: {node: n1, file: directory, k: 1} # in step 4
    latency: 500µs
  - sync: {node: n2, file: raft/log, k: 1} # in step 6
    latency: 500µs
  - sync: {node: n2, file: directory, k: 1} # in step 6
    latency: 500µs
  - sync: {node: n2, file: raft/log, k: 3} # in step 30
    latency: 500µs
  - sync: {node: n3, file: raft/log, k: 4} # in step 33
    latency: 500µs
  - sync: {node: n2, file: raft/log, k: 4} # in step 36
    latency: 500µs
  - draw: {node: c2, kind: kind, op: 2, k: 1} # in step 40
    value: 0
  - message: {from: c2, to: n3, type: kv.Request, k: 1} # step 11; sent in step 1
    latency: 182.278544ms
  - message: {from: n1, to: n2, type: raft/raft.PreVoteRequest, k: 1} # step 3; sent in step 2
    latency: 1ms
  - message: {from: n1, to: n3, type: raft/raft.PreVoteRequest, k: 1} # sent in step 2
    lost: true
  - message: {from: n2, to: n1, type: raft/raft.PreVoteReply, k: 1} # step 4; sent in step 3
    latency: 1ms
  - message: {from: n1, to: n2, type: raft/raft.VoteRequest, k: 1} # step 6; sent in step 4
    latency: 1ms
  - message: {from: n1, to: n3, type: raft/raft.VoteRequest, k: 1} # sent in step 4
    lost: true
  - message: {from: n2, to: n1, type: raft/raft.VoteReply, k: 1} # step 8; sent in step 6
    latency: 1ms
  - message: {from: n1, to: n2, type: raft/raft.Append, k: 1} # sent in step 8
    lost: true
  - message: {from: n1, to: n3, type: raft/raft.Append, k: 1} # step 9; sent in step 8
    latency: 1ms
  - message: {from: n3, to: n1, type: raft/raft.AppendReply, k: 1} # sent in step 9
    lost: true
  - message: {from: n2, to: n1, type: raft/raft.PreVoteRequest, k: 1} # sent in step 16
    lost: true
  - message: {from: n2, to: n3, type: raft/raft.PreVoteRequest, k: 1} # sent in step 16
    lost: true
  - message: {from: n3, to: n1, type: raft/raft.PreVoteRequest, k: 1} # sent in step 17
    lost: true
  - message: {from: n3, to: n2, type: raft/raft.PreVoteRequest, k: 1} # step 18; sent in step 17
    latency: 1ms
  - message: {from: n2, to: n3, type: raft/raft.PreVoteReply, k: 1} # step 19; sent in step 18
    latency: 1ms
  - message: {from: n3, to: n1, type: raft/raft.VoteRequest, k: 1} # sent in step 19
    lost: true
  - message: {from: n3, to: n2, type: raft/raft.VoteRequest, k: 1} # step 21; sent in step 19
    latency: 1ms
  - message: {from: n3, to: n1, type: raft/raft.Append, k: 1} # sent in step 23
    lost: true
  - message: {from: c2, to: n2, type: kv.Request, k: 1} # step 29; sent in step 27
    latency: 1ms
  - message: {from: n3, to: n1, type: raft/raft.Append, k: 2} # step 42; sent in step 41
    latency: 1ms
  - message: {from: n1, to: n3, type: raft/raft.AppendReply, k: 1} # step 44; sent in step 42
    latency: 1ms
workload: {c1: 0, c2: 2, c3: 0} # each of these clients is ended after so many operations
expect: {verdict: violated, properties: {raft.match-is-true: violated}, causes: ["raft.match-is-true: … counts entries that … has not persisted"], near: {broken: 0, of: 100, distinct: true}, futures: {broken: 10, of: 500, distinct: true, after: 946, hash: e78c870b8a8bb39a}, original: found.yaml, hash: 7ee1039d6c53ab8c, build: merged.exe, plan: 3e0214b55de4cfc1}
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
