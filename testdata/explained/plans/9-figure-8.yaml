version: 1
scenario: raft
params: {nodes: 5, clients: 2, keys: 1, ops: 200, partial: true, reads: index, prevote: false, checkquorum: false, handover: 0s, batch: 1, window: 10, snapshots: 0, chunk: 65536, trailing: 0, changes: any, every: 30ms, mix: appends, pace: sparse, scale: 1}
seed: 1
semantics: 5
min_chaos: 420.122185ms
calm: true
faults:
  - pause: {target: n1} # only keeps the node idle
    at: 198ms
    for: 222.122185ms
  - pause: {target: n4} # only keeps the node idle
    at: 290ms
    for: 130.122185ms
overrides:
  - draw: {node: n1, kind: "raft/election timeout", k: 1} # at the start
    value: 150ms
  - draw: {node: n3, kind: "raft/election timeout", k: 1} # at the start
    value: 208.372184ms
  - draw: {node: n4, kind: "raft/election timeout", k: 1} # at the start
    value: 290ms
  - message: {from: n1, to: n2, type: raft/raft.VoteRequest, k: 1} # sent in step 1
    lost: true
  - message: {from: n1, to: n2, type: raft/raft.Append, k: 1} # sent in step 5
    lost: true
  - message: {from: n3, to: n1, type: raft/raft.AppendReply, k: 1} # sent in step 7
    lost: true
  - message: {from: n2, to: n3, type: raft/raft.VoteRequest, k: 1} # sent in step 10
    lost: true
workload: {c1: 0, c2: 0} # each of these clients is ended after so many operations
expect: {verdict: violated, properties: {raft.commits-own-term: violated}, causes: ["raft.commits-own-term: …, leader of term …, advanced its commit index to entry …, which is from term …"], near: {broken: 3, of: 100, distinct: true}, original: found.yaml, hash: 9ea2871de41c5b16, build: merged.exe, plan: 2b53cf9c58e6c3b0}
unpinned: # another run with this failure, for regression tests and simctl fixed
  params: {nodes: 5, clients: 2, keys: 1, ops: 200, partial: true, reads: index, prevote: false, checkquorum: false, handover: 0s, batch: 1, window: 0, snapshots: 0, chunk: 65536, trailing: 0, changes: any, every: 30ms, mix: appends, pace: sparse, scale: 1}
  seed: 21358
  calm: true
  faults:
    - isolate: {target: [n2, n3]}
      at: 170ms
      for: 50ms
  workload:
    - {op: c1#1, append: {key: k1}, at: 20ms}
    - {op: c2#1, append: {key: k1}, at: 100ms}
