version: 1
scenario: lock-fencing
params: {clients: 4, locks: 2, ops: 120, ttl: 1s, bound: 50000, snapshots: 0, pauses: 3}
seed: 1
semantics: 6
min_chaos: 1.286936435s
calm: true
faults:
  - pause: {target: n1} # after step 19
    at: 267.315913ms
    for: 127.465263ms
  - pause: {target: n3} # only keeps the node idle
    at: 434.2501ms
    for: 852.686335ms
  - pause: {target: n1} # after step 24
    at: 444.781176ms
    for: 282.538674ms
  - pause: {target: c1} # only keeps the node idle
    at: 492.000103ms
    for: 794.936332ms
  - pause: {target: n1} # after step 42
    at: 777.31985ms
    for: 468.982055ms
  - pause: {target: c2} # only keeps the node idle
    at: 1s
    for: 286.936435ms
  - pause: {target: c4} # only keeps the node idle
    at: 1s
    for: 286.936435ms
  - pause: {target: c3} # after step 45
    at: 1.00000202s
    for: 249.805945ms
overrides:
  - draw: {node: n1, kind: "raft/election timeout", k: 1} # at the start
    value: 169.940772ms
  - draw: {node: n2, kind: "raft/election timeout", k: 1} # at the start
    value: 287.552814ms
  - sync: {node: n2, file: raft/log, k: 2} # in step 14
    latency: 500µs
  - sync: {node: n2, file: raft/log, k: 3} # in step 22
    latency: 500µs
  - draw: {node: c1, kind: "work 0", op: 9, k: 1} # in step 26
    value: 46.214887ms
  - sync: {node: n1, file: raft/log, k: 5} # in step 29
    latency: 500µs
  - sync: {node: n2, file: raft/log, k: 4} # in step 33
    latency: 500µs
  - sync: {node: n2, file: raft/log, k: 5} # in step 39
    latency: 500µs
  - sync: {node: n2, file: raft/log, k: 6} # in step 48
    latency: 500µs
  - message: {from: n1, to: n2, type: raft/raft.VoteRequest, k: 1} # sent in step 1
    lost: true
  - message: {from: n3, to: n1, type: raft/raft.VoteReply, k: 1} # step 5; sent in step 3
    latency: 44.373121ms
  - message: {from: n1, to: n3, type: raft/raft.Append, k: 1} # sent in step 5; only keeps its receiver idle
    lost: true
  - message: {from: c1, to: n2, type: locks/lock.Request, k: 1} # step 11; sent in step 9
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
    latency: 19.507948ms
  - message: {from: c1, to: n1, type: locks/lock.KeepAlive, k: 1} # sent in step 18
    lost: true
  - message: {from: c1, to: n1, type: locks/lock.Request, k: 2} # step 19; sent in step 18
    latency: 1.00202ms
  - message: {from: n1, to: n2, type: raft/raft.Append, k: 3} # step 22; sent in step 19
    latency: 176.465263ms
  - message: {from: n1, to: n2, type: raft/raft.Append, k: 4} # sent in step 20
    lost: true
  - message: {from: n1, to: n3, type: raft/raft.Append, k: 2} # sent in step 20
    lost: true
  - message: {from: n2, to: n1, type: raft/raft.AppendReply, k: 3} # step 24; sent in step 22
    latency: 1.00202ms
  - message: {from: n1, to: c1, type: locks/lock.Reply, k: 2} # step 25; sent in step 24
    latency: 1.00202ms
  - message: {from: c1, to: n4, type: resource.Write, k: 1} # step 57; sent in step 27
    latency: 794.940371ms
  - message: {from: c3, to: n1, type: locks/lock.Request, k: 1} # step 30; sent in step 28
    latency: 172.878309ms
  - message: {from: n1, to: n2, type: raft/raft.Append, k: 5} # sent in step 29
    lost: true
  - message: {from: n1, to: c3, type: locks/lock.Reply, k: 1} # step 31; sent in step 30
    latency: 1.00202ms
  - message: {from: c3, to: n1, type: locks/lock.Request, k: 2} # step 32; sent in step 31
    latency: 1.00202ms
  - message: {from: n1, to: n2, type: raft/raft.Append, k: 6} # step 33; sent in step 32
    latency: 1.00202ms
  - message: {from: n2, to: n1, type: raft/raft.AppendReply, k: 4} # step 36; sent in step 33
    latency: 1.00202ms
  - message: {from: n1, to: c3, type: locks/lock.Reply, k: 2} # step 37; sent in step 36
    latency: 41.48182ms
  - message: {from: c3, to: n1, type: locks/lock.KeepAlive, k: 1} # sent in step 37
    lost: true
  - message: {from: c3, to: n1, type: locks/lock.Request, k: 3} # step 38; sent in step 37
    latency: 1.00202ms
  - message: {from: n1, to: n2, type: raft/raft.Append, k: 7} # step 44; sent in step 38
    duplicated: true
  - message: {from: n1, to: n2, type: raft/raft.Append, k: 7} # step 39; sent in step 38
    latency: 1.00202ms
  - message: {from: n1, to: n2, type: raft/raft.Append, k: 7, copy: 1} # step 44; sent in step 38
    latency: 184.939341ms
  - message: {from: n2, to: n1, type: raft/raft.AppendReply, k: 5} # step 42; sent in step 39
    latency: 1.00202ms
  - message: {from: n2, to: n1, type: raft/raft.AppendReply, k: 6} # sent in step 44
    lost: true
  - message: {from: n1, to: n2, type: raft/raft.Append, k: 8} # sent in step 46
    lost: true
  - message: {from: n1, to: n2, type: raft/raft.Append, k: 9} # step 48; sent in step 47
    latency: 1.00202ms
  - message: {from: n2, to: n1, type: raft/raft.AppendReply, k: 7} # step 51; sent in step 48
    latency: 1.00202ms
  - message: {from: n1, to: c3, type: locks/lock.Reply, k: 4} # step 53; sent in step 51
    latency: 1.002021ms
  - message: {from: c3, to: n2, type: locks/lock.KeepAlive, k: 1} # sent in step 52
    lost: true
  - message: {from: c3, to: n4, type: resource.Write, k: 1} # step 56; sent in step 55
    latency: 1.004039ms
workload:
  - {op: c1#9, try: {lock: l1}, at: 240.791805ms}
  - {op: c3#17, acquire: {lock: l1, wait: 721.880039ms}, at: 554.943561ms}
expect: {verdict: violated, properties: {lock.no-stale-write: violated}, causes: ["lock.no-stale-write: … accepts a write to … from …, a former holder"], near: {broken: 20, of: 100, distinct: true}, original: found.yaml, hash: edaeda73d199fd1f, build: merged.exe, plan: 81b9141fa6f9e7f8}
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
