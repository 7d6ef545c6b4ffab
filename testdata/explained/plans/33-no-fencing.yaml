version: 1
scenario: lock-fencing
params: {clients: 4, locks: 2, ops: 120, ttl: 1s, bound: 50000, snapshots: 0, pauses: 3}
seed: 1
semantics: 6
min_chaos: 1.309273155s
calm: true
faults:
  - pause: {target: n3} # only keeps the node idle
    at: 284.919916ms
    for: 808.582361ms
  - pause: {target: n1} # after step 25
    at: 303.554188ms
    for: 224.151493ms
  - pause: {target: c1} # only keeps the node idle
    at: 487.758579ms
    for: 821.514576ms
  - pause: {target: n1} # after step 37
    at: 577.705681ms
    for: 638.86063ms
  - pause: {target: c3} # after step 37
    at: 797.891891ms
    for: 469.67442ms
  - pause: {target: n2} # only keeps the node idle
    at: 849.421852ms
    for: 459.851303ms
  - pause: {target: c2} # only keeps the node idle
    at: 1s
    for: 309.273155ms
  - pause: {target: c4} # only keeps the node idle
    at: 1s
    for: 309.273155ms
  - pause: {target: n1} # only keeps the node idle
    at: 1.266566311s
    for: 42.706844ms
overrides:
  - draw: {node: n1, kind: "raft/election timeout", k: 1} # at the start
    value: 166.201343ms
  - draw: {node: n2, kind: "raft/election timeout", k: 1} # at the start
    value: 289.972229ms
  - sync: {node: n1, file: raft/log, k: 1} # in step 1
    latency: 500µs
  - sync: {node: n1, file: directory, k: 1} # in step 1
    latency: 500µs
  - sync: {node: n2, file: raft/log, k: 1} # in step 4
    latency: 500µs
  - sync: {node: n2, file: directory, k: 1} # in step 4
    latency: 500µs
  - sync: {node: n2, file: raft/log, k: 2} # in step 7
    latency: 500µs
  - sync: {node: n2, file: raft/log, k: 3} # in step 14
    latency: 500µs
  - sync: {node: n2, file: raft/log, k: 4} # in step 21
    latency: 500µs
  - sync: {node: n2, file: raft/log, k: 5} # in step 32
    latency: 500µs
  - message: {from: n1, to: n2, type: raft/raft.VoteRequest, k: 1} # step 4; sent in step 1
    latency: 84.350825ms
  - message: {from: n1, to: n3, type: raft/raft.VoteRequest, k: 1} # sent in step 1
    lost: true
  - message: {from: c1, to: n2, type: locks/lock.Request, k: 1} # step 11; sent in step 3
    latency: 15.266424ms
  - message: {from: n2, to: n1, type: raft/raft.VoteReply, k: 1} # step 6; sent in step 4
    latency: 1.00202ms
  - message: {from: n1, to: n2, type: raft/raft.Append, k: 1} # step 7; sent in step 6
    latency: 1.00202ms
  - message: {from: n1, to: n3, type: raft/raft.Append, k: 1} # sent in step 6
    lost: true
  - message: {from: n2, to: n1, type: raft/raft.AppendReply, k: 1} # step 10; sent in step 7
    latency: 1.00202ms
  - message: {from: n2, to: c1, type: locks/lock.Reply, k: 1} # step 12; sent in step 11
    latency: 1.00202ms
  - message: {from: c1, to: n1, type: locks/lock.Request, k: 1} # step 13; sent in step 12
    latency: 1.00202ms
  - message: {from: n1, to: n2, type: raft/raft.Append, k: 2} # step 14; sent in step 13
    latency: 1.00202ms
  - message: {from: n2, to: n1, type: raft/raft.AppendReply, k: 2} # step 17; sent in step 14
    latency: 1.00202ms
  - message: {from: n1, to: c1, type: locks/lock.Reply, k: 1} # step 18; sent in step 17
    latency: 1.00202ms
  - message: {from: c1, to: n1, type: locks/lock.KeepAlive, k: 1} # sent in step 18
    lost: true
  - message: {from: c1, to: n1, type: locks/lock.Request, k: 2} # step 19; sent in step 18
    latency: 1.00202ms
  - message: {from: n1, to: n2, type: raft/raft.Append, k: 3} # step 21; sent in step 19
    latency: 6.909065ms
  - message: {from: n2, to: n1, type: raft/raft.AppendReply, k: 3} # step 23; sent in step 21
    latency: 1.00202ms
  - message: {from: n1, to: c1, type: locks/lock.Reply, k: 2} # step 24; sent in step 23
    latency: 1.00202ms
  - message: {from: c1, to: n4, type: resource.Write, k: 1} # step 57; sent in step 26
    latency: 987.945929ms
  - message: {from: n1, to: n2, type: raft/raft.Append, k: 4} # sent in step 27
    lost: true
  - message: {from: n1, to: n3, type: raft/raft.Append, k: 2} # sent in step 27
    lost: true
  - message: {from: c3, to: n1, type: locks/lock.Request, k: 1} # step 29; sent in step 28
    latency: 1.002023ms
  - message: {from: n1, to: c3, type: locks/lock.Reply, k: 1} # step 30; sent in step 29
    latency: 1.499999ms
  - message: {from: c3, to: n1, type: locks/lock.Request, k: 2} # step 31; sent in step 30
    latency: 1.00202ms
  - message: {from: n1, to: n2, type: raft/raft.Append, k: 5} # step 32; sent in step 31
    latency: 1.00202ms
  - message: {from: n2, to: n1, type: raft/raft.AppendReply, k: 4} # step 35; sent in step 32
    latency: 6.252018ms
  - message: {from: c3, to: n1, type: locks/lock.KeepAlive, k: 1} # sent in step 36
    lost: true
  - message: {from: n1, to: n2, type: raft/raft.Append, k: 6} # sent in step 37
    lost: true
  - message: {from: n3, to: n1, type: raft/raft.VoteRequest, k: 1} # sent in step 38
    lost: true
  - message: {from: n3, to: n1, type: raft/raft.AppendReply, k: 1} # step 44; sent in step 42
    latency: 1.00202ms
  - message: {from: n1, to: c3, type: locks/lock.Reply, k: 3} # sent in step 44
    lost: true
  - message: {from: n1, to: n3, type: raft/raft.Append, k: 4} # step 46; sent in step 45
    latency: 1.00202ms
  - message: {from: n3, to: n1, type: raft/raft.AppendReply, k: 2} # step 49; sent in step 46
    latency: 1.00202ms
  - message: {from: n1, to: c3, type: locks/lock.Reply, k: 4} # step 53; sent in step 49
    latency: 1.002021ms
  - message: {from: c3, to: n3, type: locks/lock.Request, k: 1} # sent in step 51
    lost: true
workload:
  - {op: c1#9, try: {lock: l1}, at: 240.791805ms}
  - {op: c3#17, acquire: {lock: l1, wait: 721.880039ms}, at: 554.943561ms}
expect: {verdict: violated, properties: {lock.no-stale-write: violated}, causes: ["lock.no-stale-write: … accepts a write to … from …, a former holder"], near: {broken: 20, of: 100, distinct: true}, original: found.yaml, hash: ed6b3085f005c545, build: merged.exe, plan: e61095ac899046e3}
unpinned: # another run with this failure, for regression tests and simctl fixed
  params: {clients: 4, locks: 2, ops: 120, ttl: 1s, bound: 50000, snapshots: 0, pauses: 3}
  seed: 1
  calm: true
  faults:
    - pause: {target: holder, was: c1}
      at: 370.549166ms
      for: 967.927804ms
  workload:
    - {op: c1#9, try: {lock: l1}, at: 240.791805ms}
    - {op: c3#17, acquire: {lock: l1, wait: 721.880039ms}, at: 554.943561ms}
