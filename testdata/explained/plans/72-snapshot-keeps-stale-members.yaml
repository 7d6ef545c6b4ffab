version: 1
scenario: raft-membership
params: {nodes: 3, clients: 3, keys: 1, ops: 3, reads: index, prevote: false, checkquorum: true, handover: 0s, batch: 1, window: 0, snapshots: 3, chunk: 3, trailing: 0, every: 200ms, mix: appends, pace: pauses, scale: 1}
seed: 47
semantics: 6
min_chaos: 422.595848ms
calm: true
faults:
  - pause: {target: n2} # after step 16
    at: 220.790377ms
    for: 142.79133ms
overrides:
  - draw: {node: n2, kind: "raft/election timeout", k: 1} # at the start
    value: 166.786337ms
  - draw: {node: c1, kind: think, op: 1, k: 1} # at the start
    value: 18.182597ms
  - sync: {node: n2, file: raft/log, k: 1} # in step 2
    latency: 500µs
  - sync: {node: n2, file: directory, k: 1} # in step 2
    latency: 500µs
  - sync: {node: n1, file: raft/log, k: 1} # in step 4
    latency: 500µs
  - sync: {node: n1, file: directory, k: 1} # in step 4
    latency: 500µs
  - sync: {node: n1, file: raft/log, k: 4} # in step 19
    latency: 500µs
  - sync: {node: n3, file: raft/log, k: 2} # in step 21
    latency: 500µs
  - sync: {node: n3, file: raft/log, k: 3} # in step 28
    latency: 500µs
  - sync: {node: n3, file: raft/log, k: 4} # in step 33
    latency: 500µs
  - sync: {node: n3, file: raft/log, k: 5} # in step 36
    latency: 500µs
  - sync: {node: n1, file: raft/log.next, k: 1} # in step 39
    latency: 500µs
  - message: {from: c1, to: n2, type: kv.Request, k: 1} # step 9; sent in step 1
    latency: 155.11384ms
  - message: {from: n2, to: n1, type: raft/raft.VoteRequest, k: 1} # step 4; sent in step 2
    latency: 1.00202ms
  - message: {from: n2, to: n3, type: raft/raft.VoteRequest, k: 1} # sent in step 2
    lost: true
  - message: {from: n1, to: n2, type: raft/raft.VoteReply, k: 1} # step 6; sent in step 4
    latency: 1.00202ms
  - message: {from: n2, to: n1, type: raft/raft.Append, k: 1} # step 7; sent in step 6
    latency: 1.00202ms
  - message: {from: n2, to: n3, type: raft/raft.Append, k: 1} # sent in step 6
    lost: true
  - message: {from: n1, to: n2, type: raft/raft.AppendReply, k: 1} # step 12; sent in step 7
    latency: 1.00202ms
  - message: {from: n2, to: c1, type: kv.Reply, k: 1} # step 11; sent in step 9
    latency: 1.00202ms
  - message: {from: c1, to: n2, type: kv.Request, k: 2} # step 13; sent in step 11
    latency: 1.00202ms
  - message: {from: n2, to: n1, type: raft/raft.Append, k: 2} # step 14; sent in step 13
    latency: 1.00202ms
  - message: {from: n1, to: n2, type: raft/raft.AppendReply, k: 2} # sent in step 14
    lost: true
  - message: {from: n3, to: n1, type: raft/raft.VoteRequest, k: 1} # sent in step 17
    lost: true
  - message: {from: n3, to: n2, type: raft/raft.VoteRequest, k: 1} # sent in step 17
    lost: true
  - message: {from: n1, to: n2, type: raft/raft.VoteRequest, k: 1} # sent in step 19
    lost: true
  - message: {from: n1, to: n3, type: raft/raft.VoteRequest, k: 1} # step 21; sent in step 19
    latency: 1.00202ms
  - message: {from: n3, to: n1, type: raft/raft.VoteReply, k: 1} # step 23; sent in step 21
    latency: 1.50202ms
  - message: {from: n1, to: n2, type: raft/raft.Append, k: 1} # sent in step 23
    lost: true
  - message: {from: n1, to: n3, type: raft/raft.Append, k: 1} # step 24; sent in step 23
    latency: 1.00202ms
  - message: {from: n3, to: n1, type: raft/raft.AppendReply, k: 1} # step 26; sent in step 24
    latency: 1.00202ms
  - message: {from: n2, to: n1, type: raft/raft.Append, k: 3} # sent in step 27
    lost: true
  - message: {from: n2, to: n3, type: raft/raft.Append, k: 2} # sent in step 27
    lost: true
  - message: {from: n1, to: n2, type: raft/raft.InstallSnapshot, k: 1} # step 43; sent in step 42
    latency: 1.00202ms
  - message: {from: n1, to: n3, type: raft/raft.Append, k: 5} # sent in step 42; only keeps its receiver idle
    lost: true
  - message: {from: n2, to: c1, type: kv.Reply, k: 2} # sent in step 43; only keeps its receiver idle
    lost: true
workload: {c1: 1, c2: 0, c3: 0} # each of these clients is ended after so many operations
expect: {verdict: violated, properties: {raft.members-in-force: violated}, causes: ["raft.members-in-force: … uses other voters than its snapshot has"], near: {broken: 6, of: 100, distinct: true}, original: found.yaml, hash: a26d8482f62aca5c, build: merged.exe, plan: 99b04628bec88781}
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
