version: 1
scenario: raft-single-change
params: {nodes: 4, clients: 3, keys: 4, ops: 200, script: true, reads: log, prevote: true, checkquorum: true, handover: 0s, batch: 64, window: 0, snapshots: 0, chunk: 65536, trailing: -1, every: 30ms, mix: all, pace: steady, scale: 1}
seed: 1
semantics: 6
min_chaos: 626.265594ms
calm: true
faults:
  - pause: {target: n4} # after step 19
    at: 238.655905ms
    for: 173.547935ms
  - pause: {target: n1} # after step 41
    at: 469.45384ms
    for: 156.811754ms
overrides:
  - draw: {node: n1, kind: "raft/election timeout", k: 1} # at the start
    value: 199.797932ms
  - draw: {node: n4, kind: "raft/election timeout", k: 1} # at the start
    value: 159.655902ms
  - draw: {node: n1, kind: leaves, k: 1} # in step 40
    value: 3
  - message: {from: n4, to: n1, type: raft/raft.PreVoteRequest, k: 1} # step 26; sent in step 1
    latency: 247.047937ms
  - message: {from: n3, to: n4, type: raft/raft.PreVoteReply, k: 1} # step 5; sent in step 3
    latency: 5.500002ms
  - message: {from: n4, to: n1, type: raft/raft.VoteRequest, k: 1} # sent in step 5
    lost: true
  - message: {from: n4, to: n3, type: raft/raft.VoteRequest, k: 1} # step 8; sent in step 5
    latency: 5.500001ms
  - message: {from: n4, to: n2, type: raft/raft.Append, k: 1} # step 18; sent in step 12
    latency: 31.750001ms
  - message: {from: n4, to: n3, type: raft/raft.Append, k: 1} # sent in step 12
    lost: true
  - message: {from: n1, to: n4, type: raft/raft.AppendReply, k: 1} # sent in step 14
    lost: true
  - message: {from: n2, to: n4, type: raft/raft.AppendReply, k: 1} # sent in step 18
    lost: true
  - message: {from: n1, to: n2, type: raft/raft.PreVoteRequest, k: 1} # step 22; sent in step 20
    latency: 5.500001ms
  - message: {from: n1, to: n4, type: raft/raft.PreVoteRequest, k: 1} # sent in step 20
    lost: true
  - message: {from: n1, to: n4, type: raft/raft.VoteRequest, k: 1} # sent in step 24
    lost: true
  - message: {from: n2, to: n1, type: raft/raft.VoteReply, k: 1} # step 35; sent in step 27
    latency: 5.500002ms
  - message: {from: n1, to: n3, type: raft/raft.Append, k: 1} # sent in step 35
    lost: true
  - message: {from: n1, to: n4, type: raft/raft.Append, k: 1} # sent in step 35
    lost: true
  - message: {from: n1, to: n2, type: raft/raft.Append, k: 2} # sent in step 40; only keeps its receiver idle
    lost: true
  - message: {from: n4, to: n2, type: raft/raft.PreVoteRequest, k: 2} # not within the steps
    lost: true
  - message: {from: n4, to: n2, type: raft/raft.VoteRequest, k: 2} # not within the steps
    lost: true
workload: {c1: 0, c2: 0, c3: 0} # each of these clients is ended after so many operations
expect: {verdict: violated, properties: {raft.leader-completeness: violated, panic: violated}, causes: ["raft.leader-completeness: … leads term … without entry …, which … committed in term …", "panic: raft: a leader overwrites a committed entry, in raft.(*Node).merge, called by raft.(*Node).answer"], near: {broken: 0, of: 100, distinct: true}, futures: {broken: 10, of: 367, distinct: true, after: 2771, hash: da27fe0f53f7fd19}, original: found.yaml, hash: d7d7c69d19d6fd86, build: merged.exe, plan: 257bf36b8cda1fb9}
unpinned: # another run with this failure, for regression tests and simctl fixed
  params: {nodes: 4, clients: 3, keys: 4, ops: 200, script: true, reads: log, prevote: true, checkquorum: true, handover: 0s, batch: 64, window: 0, snapshots: 0, chunk: 65536, trailing: -1, every: 30ms, mix: all, pace: steady, scale: 1}
  seed: 1
  faults:
    - isolate: {target: leader, was: n2}
      at: 444.997298ms
      moment: {timeout: kv.reshapeDue}
      for: 641.4ms
    - crash: {target: follower, was: n3, model: keep-all}
      at: 544.997298ms
      moment: {syncing: raft/raft.AppendReply}
      for: 419ms
    - partition: {groups: [[n1, n3], [n2, n4]]}
      at: 1.086397298s
      for: 686.7ms
    - isolate: {target: leader, was: n2}
      at: 1.850297298s
      moment: {timeout: kv.reshapeDue}
      for: 483.350408ms
    - crash: {target: follower, was: n3, model: keep-all}
      at: 1.942147706s
      moment: {syncing: raft/raft.AppendReply}
      for: 473.6ms
    - partition: {groups: [[n1, n2], [n3, n4]]}
      at: 2.333647706s
      for: 829.3ms
    - isolate: {target: leader, was: n4}
      at: 3.196547706s
      moment: {timeout: kv.reshapeDue}
      for: 538.1ms
    - crash: {target: follower, was: n2, model: keep-all}
      at: 3.296547706s
      moment: {syncing: raft/raft.AppendReply}
      for: 557.8ms
    - partition: {groups: [[n1, n2], [n3, n4]]}
      at: 3.734647706s
      for: 894.2ms
    - isolate: {target: leader, was: n1}
      at: 4.681047706s
      moment: {timeout: kv.reshapeDue}
      for: 502.2ms
    - crash: {target: follower, was: n3}
      at: 4.731047706s
      moment: {syncing: raft/raft.AppendReply}
      for: 554ms
    - partition: {groups: [[n2, n3], [n1, n4]]}
      at: 5.183247706s
      for: 330.7ms
  workload:
    - {op: c2#1, append: {key: k4}, at: 0s}
    - {op: c1#1, get: {key: k3}, at: 13.660682ms}
    - {op: c3#1, get: {key: k4}, at: 34.022046ms}
    - {op: c2#2, put: {key: k2}, at: 324.954634ms}
    - {op: c3#2, put: {key: k4}, at: 331.35382ms}
    - {op: c1#2, get: {key: k1}, at: 1.869620338s}
    - {op: c2#3, get: {key: k1}, at: 1.877769931s}
    - {op: c3#3, append: {key: k4}, at: 1.889340279s}
