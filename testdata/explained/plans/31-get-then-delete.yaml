version: 1
scenario: lock
params: {clients: 1, locks: 2, ops: 80, ttl: 1s, bound: 50000, snapshots: 0, late: false}
seed: 3
semantics: 5
min_chaos: 1.108028281s
calm: true
faults:
  - pause: {target: n1} # after step 18
    at: 308.01818ms
    for: 750.01212ms
  - pause: {target: n2} # after step 18
    at: 442.002019ms
    for: 617.030301ms
  - pause: {target: n3} # only keeps the node idle
    at: 594.00808ms
    for: 514.020201ms
overrides:
  - draw: {node: n1, kind: "raft/election timeout", k: 1} # at the start
    value: 150ms
  - draw: {node: n2, kind: "raft/election timeout", k: 1} # at the start
    value: 290ms
  - draw: {node: n3, kind: "raft/election timeout", k: 1} # at the start
    value: 290ms
  - sync: {node: n2, file: raft/log, k: 3} # in step 35
    latency: 500µs
  - sync: {node: n2, file: raft/log, k: 4} # in step 41
    latency: 500µs
  - message: {from: c1, to: n2, type: locks/lock.Request, k: 1} # sent at the start
    lost: true
  - message: {from: n1, to: n2, type: raft/raft.VoteRequest, k: 1} # step 28; sent in step 1
    duplicated: true
  - message: {from: n1, to: n2, type: raft/raft.VoteRequest, k: 1, copy: 1} # step 28; sent in step 1
    latency: 291.002019ms
  - message: {from: n1, to: n3, type: raft/raft.VoteRequest, k: 1} # sent in step 1
    lost: true
  - message: {from: n2, to: n1, type: raft/raft.VoteReply, k: 1} # step 5; sent in step 3
    latency: 105.01616ms
  - message: {from: n1, to: n2, type: raft/raft.Append, k: 1} # sent in step 5
    lost: true
  - message: {from: c1, to: n3, type: locks/lock.Request, k: 1} # step 11; sent in step 10
    latency: 1.00202ms
  - message: {from: n3, to: c1, type: locks/lock.Reply, k: 1} # step 12; sent in step 11
    latency: 1.00202ms
  - message: {from: c1, to: n1, type: locks/lock.Request, k: 1} # step 13; sent in step 12
    latency: 1.00202ms
  - message: {from: n1, to: n3, type: raft/raft.Append, k: 2} # step 14; sent in step 13
    latency: 1.00202ms
  - message: {from: n3, to: n1, type: raft/raft.AppendReply, k: 2} # step 17; sent in step 14
    latency: 1.00202ms
  - message: {from: n1, to: c1, type: locks/lock.Reply, k: 1} # step 18; sent in step 17
    latency: 1.00202ms
  - message: {from: c1, to: n1, type: locks/lock.KeepAlive, k: 1} # sent in step 18
    lost: true
  - message: {from: c1, to: n1, type: locks/lock.Request, k: 2} # step 26; sent in step 18
    latency: 1.00202ms
  - message: {from: n1, to: n3, type: raft/raft.Append, k: 3} # sent in step 26
    lost: true
  - message: {from: c1, to: n2, type: locks/lock.KeepAlive, k: 1} # sent in step 19
    lost: true
  - message: {from: c1, to: n1, type: locks/lock.KeepAlive, k: 2} # sent in step 21
    lost: true
  - message: {from: n2, to: n1, type: raft/raft.VoteReply, k: 2} # sent in step 28
    lost: true
  - message: {from: n1, to: c1, type: locks/lock.Reply, k: 2} # sent in step 32
    lost: true
  - message: {from: c1, to: n1, type: locks/lock.Request, k: 3} # step 34; sent in step 33
    latency: 1.01616ms
  - message: {from: n1, to: n2, type: raft/raft.Append, k: 3} # step 35; sent in step 34
    latency: 1.00202ms
  - message: {from: n2, to: n1, type: raft/raft.AppendReply, k: 2} # step 38; sent in step 35
    latency: 1.00202ms
  - message: {from: n1, to: c1, type: locks/lock.Reply, k: 3} # step 39; sent in step 38
    latency: 1.00202ms
  - message: {from: c1, to: n1, type: locks/lock.Request, k: 4} # step 40; sent in step 39
    latency: 1.00202ms
  - message: {from: n1, to: n2, type: raft/raft.Append, k: 4} # step 41; sent in step 40
    latency: 1.00202ms
  - message: {from: n2, to: n1, type: raft/raft.AppendReply, k: 3} # step 44; sent in step 41
    latency: 1.00202ms
workload:
  - {op: c1#1, acquire: {lock: l2, wait: 1.856760823s}, at: 0s}
  - {op: c1#2, release: {lock: l2}, at: 1.1s}
expect: {verdict: violated, properties: {lock.owner-removes: violated, linearizable: violated}, causes: ["lock.owner-removes: on …, a release by … removes … from …, which still holds it", "linearizable: released without a grant"], near: {broken: 24, of: 100, distinct: true}, original: found.yaml, hash: 8599a35abce5eae6, build: merged.exe, plan: 89fe2739d5106ae1}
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
