version: 1
scenario: lock
params: {clients: 1, locks: 2, ops: 80, ttl: 1s, bound: 50000, snapshots: 0, late: false}
seed: 3
semantics: 6
min_chaos: 1.110524241s
calm: true
faults:
  - pause: {target: n3} # only keeps the node idle
    at: 191.748868ms
    for: 918.775373ms
  - pause: {target: n1} # after step 7
    at: 358.152728ms
    for: 242.849292ms
  - pause: {target: n1} # after step 22
    at: 651.00202ms
    for: 452.00606ms
  - pause: {target: n2} # after step 23
    at: 851.369491ms
    for: 5.785257ms
overrides:
  - draw: {node: n1, kind: "raft/election timeout", k: 1} # at the start
    value: 191.689026ms
  - draw: {node: n2, kind: "raft/election timeout", k: 1} # at the start
    value: 247.361412ms
  - sync: {node: n2, file: raft/log, k: 3} # in step 16
    latency: 500µs
  - sync: {node: n2, file: raft/log, k: 5} # in step 36
    latency: 500µs
  - sync: {node: n2, file: raft/log, k: 6} # in step 42
    latency: 500µs
  - message: {from: c1, to: n2, type: locks/lock.Request, k: 1} # sent at the start
    lost: true
  - message: {from: n2, to: n1, type: raft/raft.VoteReply, k: 1} # step 6; sent in step 3
    latency: 113.461682ms
  - message: {from: n1, to: n2, type: raft/raft.Append, k: 1} # step 8; sent in step 6
    latency: 48.49596ms
  - message: {from: c1, to: n1, type: locks/lock.Request, k: 1} # step 13; sent in step 10
    latency: 1.002021ms
  - message: {from: n1, to: n2, type: raft/raft.Append, k: 2} # sent in step 11
    lost: true
  - message: {from: n1, to: c1, type: locks/lock.Reply, k: 1} # step 14; sent in step 13
    latency: 1.002019ms
  - message: {from: c1, to: n1, type: locks/lock.Request, k: 2} # step 15; sent in step 14
    latency: 1.00202ms
  - message: {from: n1, to: n2, type: raft/raft.Append, k: 3} # step 16; sent in step 15
    latency: 1.00202ms
  - message: {from: n2, to: n1, type: raft/raft.AppendReply, k: 2} # step 19; sent in step 16
    latency: 1.00202ms
  - message: {from: n1, to: c1, type: locks/lock.Reply, k: 2} # step 20; sent in step 19
    latency: 1.00202ms
  - message: {from: c1, to: n1, type: locks/lock.KeepAlive, k: 1} # sent in step 20
    lost: true
  - message: {from: c1, to: n1, type: locks/lock.Request, k: 3} # step 21; sent in step 20
    latency: 1.00202ms
  - message: {from: n1, to: n2, type: raft/raft.Append, k: 4} # step 24; sent in step 21
    latency: 243.855351ms
  - message: {from: c1, to: n2, type: locks/lock.KeepAlive, k: 1} # sent in step 23
    lost: true
  - message: {from: c1, to: n2, type: locks/lock.Request, k: 2} # step 31; sent in step 30
    latency: 1.00404ms
  - message: {from: n2, to: c1, type: locks/lock.Reply, k: 1} # step 32; sent in step 31
    latency: 1.00202ms
  - message: {from: c1, to: n1, type: locks/lock.Request, k: 4} # step 35; sent in step 32
    latency: 1.002021ms
  - message: {from: n1, to: n2, type: raft/raft.Append, k: 5} # sent in step 33
    lost: true
  - message: {from: n1, to: c1, type: locks/lock.Reply, k: 3} # sent in step 34
    lost: true
  - message: {from: n1, to: n2, type: raft/raft.Append, k: 6} # step 36; sent in step 35
    latency: 1.00202ms
  - message: {from: n2, to: n1, type: raft/raft.AppendReply, k: 4} # step 39; sent in step 36
    latency: 1.00202ms
  - message: {from: n1, to: c1, type: locks/lock.Reply, k: 4} # step 40; sent in step 39
    latency: 1.00202ms
  - message: {from: c1, to: n1, type: locks/lock.Request, k: 5} # step 41; sent in step 40
    latency: 1.00202ms
  - message: {from: n1, to: n2, type: raft/raft.Append, k: 7} # step 42; sent in step 41
    latency: 1.00202ms
  - message: {from: n2, to: n1, type: raft/raft.AppendReply, k: 5} # step 45; sent in step 42
    latency: 1.00202ms
workload:
  - {op: c1#1, acquire: {lock: l2, wait: 1.856760823s}, at: 0s}
  - {op: c1#2, release: {lock: l2}, at: 1.1s}
expect: {verdict: violated, properties: {lock.owner-removes: violated, linearizable: violated}, causes: ["lock.owner-removes: on …, a release by … removes … from …, which still holds it", "linearizable: released without a grant"], near: {broken: 24, of: 100, distinct: true}, original: found.yaml, hash: 093cf848fc85850f, build: merged.exe, plan: c41a89de066590f6}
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
