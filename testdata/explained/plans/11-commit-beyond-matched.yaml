version: 1
scenario: raft
params: {nodes: 3, clients: 3, keys: 1, ops: 200, partial: false, reads: index, prevote: true, checkquorum: false, handover: 0s, batch: 1, window: 0, snapshots: 0, chunk: 32, trailing: 0, changes: single, every: 30ms, mix: all, pace: steady, scale: 1}
seed: 12418
semantics: 6
min_chaos: 362.578866ms
calm: true
faults: []
overrides:
  - draw: {node: n3, kind: "raft/election timeout", k: 1} # at the start
    value: 197.080485ms
  - draw: {node: n2, kind: "raft/election timeout", k: 3} # in step 4
    value: 233.461927ms
  - sync: {node: n2, file: raft/log, k: 1} # in step 4
    latency: 500µs
  - sync: {node: n2, file: directory, k: 1} # in step 4
    latency: 500µs
  - sync: {node: n3, file: raft/log, k: 1} # in step 6
    latency: 500µs
  - sync: {node: n3, file: directory, k: 1} # in step 6
    latency: 500µs
  - sync: {node: n3, file: raft/log, k: 2} # in step 12
    latency: 500µs
  - sync: {node: n1, file: raft/log, k: 1} # in step 14
    latency: 500µs
  - sync: {node: n1, file: directory, k: 1} # in step 14
    latency: 500µs
  - sync: {node: n1, file: raft/log, k: 2} # in step 17
    latency: 500µs
  - message: {from: c2, to: n3, type: kv.Request, k: 1} # sent in step 1
    lost: true
  - message: {from: n2, to: n1, type: raft/raft.PreVoteRequest, k: 1} # sent in step 2
    lost: true
  - message: {from: n2, to: n3, type: raft/raft.PreVoteRequest, k: 1} # step 3; sent in step 2
    latency: 1ms
  - message: {from: n3, to: n2, type: raft/raft.PreVoteReply, k: 1} # step 4; sent in step 3
    latency: 1ms
  - message: {from: n2, to: n1, type: raft/raft.VoteRequest, k: 1} # sent in step 4
    lost: true
  - message: {from: n2, to: n3, type: raft/raft.VoteRequest, k: 1} # step 6; sent in step 4
    latency: 1.000001ms
  - message: {from: n3, to: n2, type: raft/raft.VoteReply, k: 1} # step 24; sent in step 6
    latency: 205.080488ms
  - message: {from: c2, to: n1, type: kv.Request, k: 1} # step 19; sent in step 9
    latency: 22.578865ms
  - message: {from: n3, to: n1, type: raft/raft.PreVoteRequest, k: 1} # step 11; sent in step 10
    latency: 1.000001ms
  - message: {from: n3, to: n2, type: raft/raft.PreVoteRequest, k: 1} # sent in step 10
    lost: true
  - message: {from: n1, to: n2, type: raft/raft.PreVoteRequest, k: 1} # sent in step 8
    lost: true
  - message: {from: n1, to: n3, type: raft/raft.PreVoteRequest, k: 1} # sent in step 8
    lost: true
  - message: {from: n1, to: n3, type: raft/raft.PreVoteReply, k: 1} # step 12; sent in step 11
    latency: 1ms
  - message: {from: n3, to: n1, type: raft/raft.VoteRequest, k: 1} # step 14; sent in step 12
    latency: 1ms
  - message: {from: n3, to: n2, type: raft/raft.VoteRequest, k: 1} # sent in step 12
    lost: true
  - message: {from: n1, to: n3, type: raft/raft.VoteReply, k: 1} # step 16; sent in step 14
    latency: 1ms
  - message: {from: n3, to: n1, type: raft/raft.Append, k: 1} # step 17; sent in step 16
    latency: 1ms
  - message: {from: n1, to: n3, type: raft/raft.AppendReply, k: 1} # step 21; sent in step 17
    latency: 1ms
  - message: {from: n1, to: c2, type: kv.Reply, k: 1} # step 22; sent in step 19
    latency: 1ms
  - message: {from: c2, to: n3, type: kv.Request, k: 2} # step 23; sent in step 22
    latency: 1ms
  - message: {from: n3, to: n2, type: raft/raft.Append, k: 2} # step 25; sent in step 23
    latency: 1ms
workload:
  - {op: c2#1, get: {key: k1}, at: 37ms}
expect: {verdict: violated, properties: {raft.state-machine-safety: violated, panic: violated}, causes: ["raft.state-machine-safety: … have committed different entries at index … (of terms …)", "panic: raft: a leader overwrites a committed entry, in raft.(*Node).merge, called by raft.(*Node).answer"], near: {broken: 2, of: 100, distinct: true}, futures: {broken: 10, of: 1477, distinct: true}, original: found.yaml, hash: d9d1ca2d506dc326, build: merged.exe, plan: 408ea0b815f0ec59}
unpinned: # another run with this failure, for regression tests and simctl fixed
  params: {nodes: 3, clients: 3, keys: 1, ops: 200, partial: false, reads: index, prevote: true, checkquorum: false, handover: 0s, batch: 1, window: 0, snapshots: 0, chunk: 32, trailing: 0, changes: single, every: 30ms, mix: all, pace: steady, scale: 1}
  seed: 12418
  faults:
    - partition: {groups: [[n1], [n2]]}
      at: 193ms
      for: 311ms
  workload:
    - {op: c2#1, get: {key: k1}, at: 37ms}
