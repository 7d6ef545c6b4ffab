version: 1
scenario: lock
params: {clients: 1, locks: 2, ops: 80, ttl: 1s, bound: 50000, snapshots: 0, late: false}
seed: 3
semantics: 6
min_chaos: 1.108018181s
calm: true
faults:
  - pause: {target: n1} # only keeps the node idle
    at: 279.758757ms
    for: 828.259424ms
  - pause: {target: n3} # after step 20
    at: 310.0202ms
    for: 790.98384ms
  - pause: {target: n2} # after step 23
    at: 554.421342ms
    for: 301.681555ms
overrides:
  - draw: {node: n1, kind: "raft/election timeout", k: 1} # at the start
    value: 279.758757ms
  - draw: {node: n2, kind: "raft/election timeout", k: 1} # at the start
    value: 245.905183ms
  - draw: {node: n3, kind: "raft/election timeout", k: 1} # at the start
    value: 188.35379ms
  - sync: {node: n3, file: raft/log, k: 1} # in step 1
    latency: 500µs
  - sync: {node: n3, file: directory, k: 1} # in step 1
    latency: 500µs
  - sync: {node: n2, file: raft/log, k: 1} # in step 3
    latency: 500µs
  - sync: {node: n2, file: raft/log, k: 5} # in step 36
    latency: 500µs
  - sync: {node: n2, file: raft/log, k: 6} # in step 42
    latency: 500µs
  - message: {from: c1, to: n2, type: locks/lock.Request, k: 1} # sent at the start
    lost: true
  - message: {from: n3, to: n1, type: raft/raft.VoteRequest, k: 1} # sent in step 1; only keeps its receiver idle
    lost: true
  - message: {from: n2, to: n3, type: raft/raft.VoteReply, k: 1} # step 5; sent in step 3
    latency: 18.66439ms
  - message: {from: n3, to: n1, type: raft/raft.Append, k: 1} # sent in step 5; only keeps its receiver idle
    lost: true
  - message: {from: n3, to: n2, type: raft/raft.Append, k: 1} # step 26; sent in step 5
    latency: 344.401142ms
  - message: {from: n3, to: n1, type: raft/raft.Append, k: 2} # sent in step 7; only keeps its receiver idle
    lost: true
  - message: {from: c1, to: n3, type: locks/lock.Request, k: 1} # step 12; sent in step 11
    latency: 1.00202ms
  - message: {from: n3, to: c1, type: locks/lock.Reply, k: 1} # step 13; sent in step 12
    latency: 1.00202ms
  - message: {from: c1, to: n3, type: locks/lock.Request, k: 2} # step 14; sent in step 13
    latency: 1.00202ms
  - message: {from: n3, to: n2, type: raft/raft.Append, k: 3} # step 15; sent in step 14
    latency: 1.00202ms
  - message: {from: n2, to: n3, type: raft/raft.AppendReply, k: 2} # step 18; sent in step 15
    latency: 1.00202ms
  - message: {from: n3, to: c1, type: locks/lock.Reply, k: 2} # step 19; sent in step 18
    latency: 1.00202ms
  - message: {from: c1, to: n3, type: locks/lock.KeepAlive, k: 1} # sent in step 19
    lost: true
  - message: {from: c1, to: n3, type: locks/lock.Request, k: 3} # step 20; sent in step 19
    latency: 1.00202ms
  - message: {from: n3, to: c1, type: locks/lock.Reply, k: 3} # sent in step 34
    lost: true
  - message: {from: c1, to: n2, type: locks/lock.Request, k: 2} # sent in step 24
    lost: true
  - message: {from: c1, to: n3, type: locks/lock.KeepAlive, k: 2} # sent in step 25
    lost: true
  - message: {from: n2, to: n3, type: raft/raft.AppendReply, k: 4} # sent in step 26
    lost: true
  - message: {from: c1, to: n3, type: locks/lock.Request, k: 4} # step 35; sent in step 31
    latency: 1.004041ms
  - message: {from: n3, to: n2, type: raft/raft.Append, k: 5} # sent in step 32
    lost: true
  - message: {from: n3, to: n2, type: raft/raft.Append, k: 6} # step 36; sent in step 35
    latency: 1.002019ms
  - message: {from: n2, to: n3, type: raft/raft.AppendReply, k: 5} # step 39; sent in step 36
    latency: 1.00202ms
  - message: {from: n3, to: c1, type: locks/lock.Reply, k: 4} # step 40; sent in step 39
    latency: 1.00202ms
  - message: {from: c1, to: n3, type: locks/lock.Request, k: 5} # step 41; sent in step 40
    latency: 1.00404ms
  - message: {from: n3, to: n2, type: raft/raft.Append, k: 7} # step 42; sent in step 41
    latency: 1.00202ms
  - message: {from: n2, to: n3, type: raft/raft.AppendReply, k: 6} # step 45; sent in step 42
    latency: 1.00202ms
workload:
  - {op: c1#1, acquire: {lock: l2, wait: 1.856760823s}, at: 0s}
  - {op: c1#2, release: {lock: l2}, at: 1.1s}
expect: {verdict: violated, properties: {lock.owner-removes: violated, linearizable: violated}, causes: ["lock.owner-removes: on …, a release by … removes … from …, which still holds it", "linearizable: released without a grant"], near: {broken: 24, of: 100, distinct: true}, original: found.yaml, hash: 3130f2c0296f5577, build: merged.exe, plan: 36e31c972bad7d2f}
unpinned: # another run with this failure, for regression tests and simctl fixed
  params: {clients: 1, locks: 2, ops: 80, ttl: 1s, bound: 50000, snapshots: 0, late: false}
  seed: 3
  calm: true
  faults:
    - delay: {extra: 0s..500ms, target: c1, way: in}
      at: 0s
      for: 1.1s
  workload:
    - {op: c1#1, acquire: {lock: l2, wait: 1.856760823s}, at: 0s}
    - {op: c1#2, release: {lock: l2}, at: 1.1s}
