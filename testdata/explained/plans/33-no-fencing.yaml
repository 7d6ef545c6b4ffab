version: 1
scenario: lock-fencing
params: {clients: 4, locks: 2, ops: 120, ttl: 1s, bound: 50000, snapshots: 0, pauses: 3}
seed: 1
semantics: 5
min_chaos: 1.31522728s
calm: true
faults:
  - pause: {target: n3} # only keeps the node idle
    at: 285.309012ms
    for: 1.029918268s
  - pause: {target: n1} # after step 17
    at: 304.229297ms
    for: 287.48788ms
  - pause: {target: c3} # only keeps the node idle
    at: 554.943561ms
    for: 31.911758ms
  - pause: {target: c1} # only keeps the node idle
    at: 629.221436ms
    for: 686.005844ms
  - pause: {target: n1} # after step 37
    at: 641.717177ms
    for: 662.5101ms
  - pause: {target: c3} # after step 37
    at: 855.409667ms
    for: 451.817612ms
  - pause: {target: n2} # after step 37
    at: 886.229297ms
    for: 244.581813ms
  - pause: {target: c2} # only keeps the node idle
    at: 1s
    for: 315.22728ms
  - pause: {target: c4} # only keeps the node idle
    at: 1s
    for: 315.22728ms
overrides:
  - draw: {node: n1, kind: "raft/election timeout", k: 1} # at the start
    value: 150ms
  - draw: {node: n2, kind: "raft/election timeout", k: 1} # at the start
    value: 290ms
  - draw: {node: n3, kind: "raft/election timeout", k: 1} # at the start
    value: 285.309012ms
  - sync: {node: n1, file: raft/log, k: 1} # in step 1
    latency: 500µs
  - sync: {node: n1, file: directory, k: 1} # in step 1
    latency: 500µs
  - sync: {node: n2, file: raft/log, k: 1} # in step 3
    latency: 500µs
  - sync: {node: n2, file: directory, k: 1} # in step 3
    latency: 500µs
  - sync: {node: n2, file: raft/log, k: 2} # in step 7
    latency: 500µs
  - sync: {node: n2, file: raft/log, k: 3} # in step 15
    latency: 500µs
  - sync: {node: n2, file: raft/log, k: 4} # in step 23
    latency: 500µs
  - sync: {node: n2, file: raft/log, k: 5} # in step 32
    latency: 500µs
  - draw: {node: c1, kind: "work 0", op: 9, k: 1} # in step 29
    value: 31.426298ms
  - sync: {node: n2, file: raft/log, k: 7} # in step 44
    latency: 500µs
  - draw: {node: c3, kind: "work 0", op: 17, k: 1} # in step 52
    value: 5ms
  - message: {from: n1, to: n2, type: raft/raft.VoteRequest, k: 1} # step 3; sent in step 1
    latency: 1.00202ms
  - message: {from: n1, to: n3, type: raft/raft.VoteRequest, k: 1} # sent in step 1; only keeps its receiver idle
    lost: true
  - message: {from: n2, to: n1, type: raft/raft.VoteReply, k: 1} # step 6; sent in step 3
    latency: 101.227277ms
  - message: {from: c1, to: n2, type: locks/lock.Request, k: 1} # step 9; sent in step 5
    latency: 14.943552ms
  - message: {from: n1, to: n2, type: raft/raft.Append, k: 1} # step 7; sent in step 6
    latency: 1.00202ms
  - message: {from: n1, to: n3, type: raft/raft.Append, k: 1} # sent in step 6; only keeps its receiver idle
    lost: true
  - message: {from: n2, to: n1, type: raft/raft.AppendReply, k: 1} # step 11; sent in step 7
    latency: 1.00202ms
  - message: {from: n2, to: c1, type: locks/lock.Reply, k: 1} # step 12; sent in step 9
    latency: 1.00202ms
  - message: {from: c1, to: n1, type: locks/lock.Request, k: 1} # step 13; sent in step 12
    latency: 1.00202ms
  - message: {from: n1, to: n2, type: raft/raft.Append, k: 2} # step 15; sent in step 13
    latency: 44.98586ms
  - message: {from: n2, to: n1, type: raft/raft.AppendReply, k: 2} # step 17; sent in step 15
    latency: 1.00202ms
  - message: {from: n1, to: c1, type: locks/lock.Reply, k: 1} # step 18; sent in step 17
    latency: 98.803909ms
  - message: {from: c1, to: n1, type: locks/lock.KeepAlive, k: 1} # sent in step 18
    lost: true
  - message: {from: n1, to: n2, type: raft/raft.Append, k: 3} # sent in step 20
    lost: true
  - message: {from: n1, to: c3, type: locks/lock.Reply, k: 1} # step 27; sent in step 22
    latency: 2.506061ms
  - message: {from: n1, to: n2, type: raft/raft.Append, k: 4} # step 23; sent in step 21
    latency: 1.00202ms
  - message: {from: n2, to: n1, type: raft/raft.AppendReply, k: 3} # step 26; sent in step 23
    latency: 1.00202ms
  - message: {from: n1, to: c1, type: locks/lock.Reply, k: 2} # step 28; sent in step 26
    latency: 3.565841ms
  - message: {from: n2, to: n1, type: raft/raft.AppendReply, k: 4} # step 34; sent in step 32
    latency: 1.00202ms
  - message: {from: n1, to: c3, type: locks/lock.Reply, k: 2} # step 36; sent in step 34
    latency: 31.488099ms
  - message: {from: c1, to: n4, type: resource.Write, k: 1} # step 55; sent in step 35
    latency: 686.009883ms
  - message: {from: c3, to: n1, type: locks/lock.KeepAlive, k: 1} # sent in step 36
    lost: true
  - message: {from: c3, to: n1, type: locks/lock.Request, k: 3} # step 37; sent in step 36
    latency: 1.00202ms
  - message: {from: n1, to: n2, type: raft/raft.Append, k: 6} # step 38; sent in step 37
    latency: 256.00786ms
  - message: {from: n1, to: n2, type: raft/raft.Append, k: 7} # sent in step 40
    lost: true
  - message: {from: n1, to: c3, type: locks/lock.Reply, k: 3} # sent in step 43
    lost: true
  - message: {from: n1, to: n2, type: raft/raft.Append, k: 8} # step 44; sent in step 42
    latency: 1ms
  - message: {from: n2, to: n1, type: raft/raft.AppendReply, k: 6} # step 47; sent in step 44
    latency: 1ms
  - message: {from: n1, to: c3, type: locks/lock.Reply, k: 4} # step 51; sent in step 47
    latency: 1ms
  - message: {from: c3, to: n2, type: locks/lock.KeepAlive, k: 1} # sent in step 48
    lost: true
  - message: {from: c3, to: n4, type: resource.Write, k: 1} # step 54; sent in step 53
    latency: 1ms
workload:
  - {op: c1#9, try: {lock: l1}, at: 240.791805ms}
  - {op: c3#17, acquire: {lock: l1, wait: 721.880039ms}, at: 554.943561ms}
expect: {verdict: violated, properties: {lock.no-stale-write: violated}, causes: ["lock.no-stale-write: … accepts a write to … from …, a former holder"], near: {broken: 20, of: 100, distinct: true}, original: found.yaml, hash: 4bf60397079bb5dc, build: merged.exe, plan: 8f7cc098541fe87c}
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
