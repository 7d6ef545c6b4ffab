version: 1
scenario: raft-membership
params: {nodes: 3, clients: 3, keys: 1, ops: 3, reads: index, prevote: false, checkquorum: true, handover: 0s, batch: 1, window: 0, snapshots: 3, chunk: 3, trailing: 0, every: 200ms, mix: appends, pace: pauses, scale: 1}
seed: 47
semantics: 6
min_chaos: 451.616153ms
calm: true
faults:
  - pause: {target: n1} # after step 18
    at: 242.135853ms
    for: 100.00202ms
overrides:
  - draw: {node: n1, kind: "raft/election timeout", k: 1} # at the start
    value: 188.131813ms
  - draw: {node: n3, kind: "raft/election timeout", k: 1} # at the start
    value: 191.945959ms
  - draw: {node: n1, kind: "raft/election timeout", k: 2} # in step 2
    value: 189.836212ms
  - sync: {node: n1, file: raft/log, k: 1} # in step 2
    latency: 500µs
  - sync: {node: n1, file: directory, k: 1} # in step 2
    latency: 500µs
  - sync: {node: n3, file: raft/log, k: 1} # in step 5
    latency: 500µs
  - sync: {node: n3, file: directory, k: 1} # in step 5
    latency: 500µs
  - sync: {node: n3, file: raft/log, k: 4} # in step 23
    latency: 500µs
  - sync: {node: n2, file: raft/log, k: 2} # in step 25
    latency: 500µs
  - sync: {node: n2, file: raft/log, k: 3} # in step 31
    latency: 500µs
  - sync: {node: n2, file: raft/log, k: 4} # in step 34
    latency: 500µs
  - sync: {node: n2, file: raft/log, k: 5} # in step 37
    latency: 500µs
  - message: {from: c2, to: n3, type: kv.Request, k: 1} # step 13; sent in step 1
    latency: 193.225537ms
  - message: {from: n2, to: n1, type: raft/raft.VoteRequest, k: 1} # sent in step 3
    lost: true
  - message: {from: n2, to: n3, type: raft/raft.VoteRequest, k: 1} # sent in step 3
    lost: true
  - message: {from: n1, to: n2, type: raft/raft.VoteRequest, k: 1} # sent in step 2
    lost: true
  - message: {from: n1, to: n3, type: raft/raft.VoteRequest, k: 1} # step 5; sent in step 2
    latency: 1.00202ms
  - message: {from: n3, to: n1, type: raft/raft.VoteReply, k: 1} # step 8; sent in step 5
    latency: 1.00202ms
  - message: {from: n1, to: n2, type: raft/raft.Append, k: 1} # sent in step 8
    lost: true
  - message: {from: n1, to: n3, type: raft/raft.Append, k: 1} # step 9; sent in step 8
    latency: 1.00202ms
  - message: {from: c2, to: n1, type: kv.Request, k: 1} # step 15; sent in step 14
    latency: 1.00202ms
  - message: {from: n1, to: n3, type: raft/raft.Append, k: 2} # step 16; sent in step 15
    latency: 1.00202ms
  - message: {from: n3, to: n1, type: raft/raft.AppendReply, k: 2} # sent in step 16
    lost: true
  - message: {from: n1, to: n2, type: raft/raft.Append, k: 2} # sent in step 19
    lost: true
  - message: {from: n1, to: n3, type: raft/raft.Append, k: 3} # sent in step 19
    lost: true
  - message: {from: n3, to: n1, type: raft/raft.VoteRequest, k: 1} # sent in step 23
    lost: true
  - message: {from: n3, to: n2, type: raft/raft.VoteRequest, k: 1} # step 25; sent in step 23
    latency: 1.00202ms
  - message: {from: n3, to: n1, type: raft/raft.Append, k: 1} # sent in step 27
    lost: true
  - message: {from: n3, to: n2, type: raft/raft.Append, k: 1} # step 28; sent in step 27
    latency: 1.037882ms
  - message: {from: n1, to: c2, type: kv.Reply, k: 1} # sent in step 21; only keeps its receiver idle
    lost: true
  - message: {from: n2, to: n3, type: raft/raft.AppendReply, k: 1} # step 30; sent in step 28
    latency: 1ms
  - message: {from: n3, to: n1, type: raft/raft.InstallSnapshot, k: 1} # step 44; sent in step 42
    latency: 1.00202ms
  - message: {from: n3, to: n2, type: raft/raft.Append, k: 5} # sent in step 42; only keeps its receiver idle
    lost: true
workload: {c1: 0, c2: 1, c3: 0} # each of these clients is ended after so many operations
expect: {verdict: violated, properties: {raft.members-in-force: violated}, causes: ["raft.members-in-force: … uses other voters than its snapshot has"], near: {broken: 6, of: 100, distinct: true}, original: found.yaml, hash: 60c27de6066ece8d, build: merged.exe, plan: 1f1ddeb7a34dae10}
unpinned: # another run with this failure, for regression tests and simctl fixed
  params: {nodes: 3, clients: 1, keys: 1, ops: 200, reads: index, prevote: true, checkquorum: true, handover: 0s, batch: 1, window: 0, snapshots: 5, chunk: 64, trailing: 0, every: 200ms, mix: appends, pace: pauses, scale: 1}
  seed: 22
  calm: true
  faults:
    - isolate: {target: leader, was: n1}
      at: 230ms
      for: 390ms
    - flap: {down: 15.66875ms, up: 344ms}
      at: 230ms
      for: 460ms
  workload:
    - {op: c1#1, append: {key: k1}, at: 20ms}
    - {op: c1#2, append: {key: k1}, at: 30ms}
