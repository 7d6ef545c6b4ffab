version: 1
scenario: raft-single-change
params: {nodes: 4, clients: 3, keys: 4, ops: 200, script: true, reads: log, prevote: true, checkquorum: true, handover: 0s, batch: 64, window: 0, snapshots: 0, chunk: 65536, trailing: -1, every: 30ms, mix: all, pace: steady, scale: 1}
seed: 1
semantics: 6
min_chaos: 820.091044ms
calm: true
faults:
  - pause: {target: n3} # only keeps the node idle
    at: 283.100088ms
    for: 84.942694ms
  - pause: {target: n4} # after step 40
    at: 610.155678ms
    for: 209.935366ms
  - pause: {target: n3} # only keeps the node idle
    at: 730.213652ms
    for: 89.877392ms
overrides:
  - draw: {node: n1, kind: "raft/election timeout", k: 1} # at the start
    value: 197.684295ms
  - draw: {node: n2, kind: "raft/election timeout", k: 1} # at the start
    value: 264.710758ms
  - draw: {node: n3, kind: "raft/election timeout", k: 1} # at the start
    value: 283.100088ms
  - draw: {node: n4, kind: "raft/election timeout", k: 1} # at the start
    value: 218.860499ms
  - draw: {node: n1, kind: "raft/election timeout", k: 2} # in step 1
    value: 172.495638ms
  - draw: {node: n4, kind: "raft/election timeout", k: 2} # in step 2
    value: 159.402643ms
  - draw: {node: n2, kind: "raft/election timeout", k: 2} # in step 3
    value: 259.943446ms
  - sync: {node: n1, file: raft/log, k: 1} # in step 9
    latency: 500µs
  - sync: {node: n1, file: directory, k: 1} # in step 9
    latency: 500µs
  - draw: {node: n1, kind: leaves, k: 1} # in step 18
    value: 3
  - sync: {node: n4, file: raft/log, k: 2} # in step 24
    latency: 500µs
  - sync: {node: n1, file: raft/log, k: 4} # in step 43
    latency: 500µs
  - sync: {node: n2, file: raft/log, k: 3} # in step 45
    latency: 500µs
  - message: {from: n1, to: n2, type: raft/raft.PreVoteRequest, k: 1} # sent in step 1
    lost: true
  - message: {from: n1, to: n3, type: raft/raft.PreVoteRequest, k: 1} # sent in step 1
    lost: true
  - message: {from: n1, to: n4, type: raft/raft.PreVoteRequest, k: 1} # step 26; sent in step 1
    latency: 338.416461ms
  - message: {from: n4, to: n1, type: raft/raft.PreVoteRequest, k: 1} # sent in step 2
    lost: true
  - message: {from: n4, to: n2, type: raft/raft.PreVoteRequest, k: 1} # sent in step 2
    lost: true
  - message: {from: n4, to: n3, type: raft/raft.PreVoteRequest, k: 1} # sent in step 2
    lost: true
  - message: {from: n2, to: n1, type: raft/raft.PreVoteRequest, k: 1} # sent in step 3
    lost: true
  - message: {from: n2, to: n3, type: raft/raft.PreVoteRequest, k: 1} # sent in step 3
    lost: true
  - message: {from: n2, to: n4, type: raft/raft.PreVoteRequest, k: 1} # sent in step 3
    lost: true
  - message: {from: n3, to: n1, type: raft/raft.PreVoteRequest, k: 1} # sent in step 4
    lost: true
  - message: {from: n3, to: n2, type: raft/raft.PreVoteRequest, k: 1} # sent in step 4
    lost: true
  - message: {from: n3, to: n4, type: raft/raft.PreVoteRequest, k: 1} # sent in step 4
    lost: true
  - message: {from: n1, to: n2, type: raft/raft.PreVoteRequest, k: 2} # sent in step 5
    lost: true
  - message: {from: n1, to: n3, type: raft/raft.PreVoteRequest, k: 2} # step 7; sent in step 5
    latency: 1.002021ms
  - message: {from: n1, to: n4, type: raft/raft.PreVoteRequest, k: 2} # step 6; sent in step 5
    latency: 1.00202ms
  - message: {from: n4, to: n1, type: raft/raft.PreVoteReply, k: 1} # step 9; sent in step 6
    latency: 1.00404ms
  - message: {from: n3, to: n1, type: raft/raft.PreVoteReply, k: 1} # step 8; sent in step 7
    latency: 1.002019ms
  - message: {from: n1, to: n3, type: raft/raft.VoteRequest, k: 1} # sent in step 9
    lost: true
  - message: {from: n1, to: n4, type: raft/raft.VoteRequest, k: 1} # step 11; sent in step 9
    latency: 1.002021ms
  - message: {from: n4, to: n1, type: raft/raft.VoteReply, k: 1} # step 16; sent in step 11
    latency: 111.916782ms
  - message: {from: n1, to: n2, type: raft/raft.Append, k: 1} # sent in step 16
    lost: true
  - message: {from: n1, to: n3, type: raft/raft.Append, k: 1} # sent in step 16
    lost: true
  - message: {from: n1, to: n4, type: raft/raft.Append, k: 1} # sent in step 16
    lost: true
  - message: {from: n4, to: n1, type: raft/raft.PreVoteRequest, k: 2} # sent in step 20
    lost: true
  - message: {from: n4, to: n2, type: raft/raft.PreVoteRequest, k: 2} # step 21; sent in step 20
    latency: 1.002019ms
  - message: {from: n4, to: n3, type: raft/raft.PreVoteRequest, k: 2} # step 22; sent in step 20
    latency: 1.00202ms
  - message: {from: n2, to: n4, type: raft/raft.PreVoteReply, k: 1} # step 23; sent in step 21
    latency: 1.00202ms
  - message: {from: n3, to: n4, type: raft/raft.PreVoteReply, k: 1} # step 24; sent in step 22
    latency: 1.004039ms
  - message: {from: n4, to: n1, type: raft/raft.VoteRequest, k: 1} # sent in step 24
    lost: true
  - message: {from: n4, to: n2, type: raft/raft.VoteRequest, k: 1} # step 32; sent in step 24
    latency: 22.558961ms
  - message: {from: n4, to: n3, type: raft/raft.VoteRequest, k: 1} # step 27; sent in step 24
    latency: 1.00202ms
  - message: {from: n4, to: n1, type: raft/raft.PreVoteReply, k: 2} # step 28; sent in step 26
    latency: 1.00202ms
  - message: {from: n4, to: n1, type: raft/raft.Append, k: 1} # sent in step 34
    lost: true
  - message: {from: n4, to: n2, type: raft/raft.Append, k: 1} # sent in step 34
    lost: true
  - message: {from: n4, to: n3, type: raft/raft.Append, k: 2} # sent in step 39; only keeps its receiver idle
    lost: true
  - message: {from: n1, to: n2, type: raft/raft.PreVoteRequest, k: 3} # step 42; sent in step 41
    latency: 1ms
  - message: {from: n2, to: n1, type: raft/raft.PreVoteReply, k: 1} # step 43; sent in step 42
    latency: 1ms
  - message: {from: n1, to: n2, type: raft/raft.VoteRequest, k: 2} # step 45; sent in step 43
    latency: 1ms
  - message: {from: n2, to: n1, type: raft/raft.VoteReply, k: 2} # step 47; sent in step 45
    latency: 1ms
workload: {c1: 0, c2: 0, c3: 0} # each of these clients is ended after so many operations
expect: {verdict: violated, properties: {raft.leader-completeness: violated, raft.state-machine-safety: violated, panic: violated}, causes: ["raft.leader-completeness: … leads term … without entry …, which … committed in term …", "raft.state-machine-safety: … have applied different entries up to … (of terms …)", "panic: raft: a leader overwrites a committed entry, in raft.(*Node).merge, called by raft.(*Node).answer"], near: {broken: 0, of: 100, distinct: true}, futures: {broken: 10, of: 367, distinct: true, after: 2771, hash: da27fe0f53f7fd19}, original: found.yaml, hash: dc266748efbf1a77, build: merged.exe, plan: fdefe2833604f5f1}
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
