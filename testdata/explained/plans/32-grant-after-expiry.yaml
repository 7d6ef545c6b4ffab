version: 1
scenario: lock
params: {clients: 2, locks: 1, ops: 5, ttl: 250ms, bound: 1, snapshots: 0, late: false}
seed: 65
semantics: 6
min_chaos: 1.048492002s
calm: true
faults:
  - pause: {target: n1} # only keeps the node idle
    at: 154.174064ms
    for: 127.684075ms
  - pause: {target: n2} # only keeps the node idle
    at: 250.845148ms
    for: 290.30185ms
  - pause: {target: n3} # before step 1
    at: 252.362004ms
    for: 380.477839ms
  - pause: {target: n1} # after step 43
    at: 787.967761ms
    for: 208.02424ms
  - pause: {target: n2} # only keeps the node idle
    at: 925.281819ms
    for: 123.210183ms
overrides:
  - draw: {node: n1, kind: "raft/election timeout", k: 1} # at the start
    value: 154.174064ms
  - draw: {node: n1, kind: "raft/election timeout", k: 2} # in step 1
    value: 187.918544ms
  - draw: {node: n1, kind: "raft/election timeout", k: 3} # in step 3
    value: 268.193098ms
  - sync: {node: n1, file: raft/log, k: 2} # in step 3
    latency: 500µs
  - draw: {node: n2, kind: "raft/election timeout", k: 2} # in step 7
    value: 180.560016ms
  - sync: {node: n2, file: raft/log, k: 2} # in step 11
    latency: 500µs
  - draw: {node: n3, kind: "raft/election timeout", k: 2} # in step 14
    value: 233.807164ms
  - sync: {node: n3, file: raft/log, k: 1} # in step 14
    latency: 500µs
  - sync: {node: n3, file: directory, k: 1} # in step 14
    latency: 500µs
  - sync: {node: n1, file: raft/log, k: 3} # in step 22
    latency: 500µs
  - sync: {node: n2, file: raft/log, k: 3} # in step 25
    latency: 500µs
  - sync: {node: n1, file: raft/log, k: 4} # in step 29
    latency: 500µs
  - sync: {node: n1, file: raft/log, k: 5} # in step 32
    latency: 500µs
  - sync: {node: n2, file: raft/log, k: 4} # in step 35
    latency: 500µs
  - sync: {node: n3, file: raft/log, k: 3} # in step 59
    latency: 500µs
  - message: {from: n1, to: n2, type: raft/raft.VoteRequest, k: 1} # sent in step 1
    lost: true
  - message: {from: n1, to: n3, type: raft/raft.VoteRequest, k: 1} # sent in step 1
    lost: true
  - message: {from: n1, to: n2, type: raft/raft.VoteRequest, k: 2} # step 11; sent in step 3
    latency: 88.135102ms
  - message: {from: n1, to: n3, type: raft/raft.VoteRequest, k: 2} # sent in step 3
    lost: true
  - message: {from: n2, to: n1, type: raft/raft.VoteRequest, k: 1} # sent in step 7
    lost: true
  - message: {from: n2, to: n3, type: raft/raft.VoteRequest, k: 1} # sent in step 7
    lost: true
  - message: {from: n2, to: n1, type: raft/raft.VoteReply, k: 1} # step 22; sent in step 11
    latency: 179.055976ms
  - message: {from: n3, to: n1, type: raft/raft.VoteRequest, k: 1} # sent in step 14
    lost: true
  - message: {from: n3, to: n2, type: raft/raft.VoteRequest, k: 1} # sent in step 14
    lost: true
  - message: {from: n3, to: c2, type: locks/lock.Reply, k: 1} # step 18; sent in step 15
    latency: 1.002019ms
  - message: {from: n3, to: c1, type: locks/lock.Reply, k: 1} # step 19; sent in step 16
    latency: 1.002019ms
  - message: {from: c2, to: n1, type: locks/lock.Request, k: 1} # step 23; sent in step 20
    latency: 73.625899ms
  - message: {from: c1, to: n1, type: locks/lock.Request, k: 1} # step 28; sent in step 21
    latency: 76.131957ms
  - message: {from: n1, to: n2, type: raft/raft.Append, k: 1} # step 25; sent in step 22
    latency: 1.00202ms
  - message: {from: n1, to: n3, type: raft/raft.Append, k: 1} # sent in step 22
    lost: true
  - message: {from: n1, to: c2, type: locks/lock.Reply, k: 1} # step 27; sent in step 23
    latency: 2.252019ms
  - message: {from: n2, to: n1, type: raft/raft.AppendReply, k: 1} # step 34; sent in step 25
    latency: 4.252022ms
  - message: {from: c2, to: n1, type: locks/lock.Request, k: 2} # step 29; sent in step 27
    latency: 1.00202ms
  - message: {from: n1, to: c1, type: locks/lock.Reply, k: 1} # step 30; sent in step 28
    latency: 1.247981ms
  - message: {from: c1, to: n1, type: locks/lock.Request, k: 2} # step 32; sent in step 30
    latency: 1ms
  - message: {from: n1, to: n2, type: raft/raft.Append, k: 2} # step 35; sent in step 34
    latency: 1ms
  - message: {from: n2, to: n1, type: raft/raft.AppendReply, k: 2} # step 37; sent in step 35
    latency: 5.268178ms
  - message: {from: n1, to: c2, type: locks/lock.Reply, k: 2} # step 44; sent in step 37
    latency: 40.4697ms
  - message: {from: c1, to: n1, type: locks/lock.KeepAlive, k: 1} # sent in step 38
    lost: true
  - message: {from: n1, to: n2, type: raft/raft.Append, k: 3} # sent in step 39
    lost: true
  - message: {from: c2, to: n1, type: locks/lock.KeepAlive, k: 1} # sent in step 44
    lost: true
  - message: {from: n3, to: n1, type: raft/raft.VoteRequest, k: 2} # sent in step 48
    lost: true
  - message: {from: n3, to: n2, type: raft/raft.VoteRequest, k: 2} # sent in step 48; only keeps its receiver idle
    lost: true
  - message: {from: n1, to: n3, type: raft/raft.Append, k: 2} # sent in step 50
    lost: true
  - message: {from: n1, to: n3, type: raft/raft.Append, k: 3} # step 59; sent in step 58
    latency: 1ms
  - message: {from: n3, to: n1, type: raft/raft.AppendReply, k: 1} # step 61; sent in step 59
    latency: 1ms
workload:
  - {op: c1#1, acquire: {lock: l1, wait: 970.713373ms}, at: 535.962699ms}
  - {op: c2#1, acquire: {lock: l1, wait: 1.221288013s}, at: 541.146997ms}
expect: {verdict: violated, properties: {lock.no-stray-lock: violated, progress: stalled}, causes: ["lock.no-stray-lock: on … still belongs to …, whose lease has expired", "progress: no operation completed within … after the faults stopped, although these servers were healthy: …"], near: {broken: 10, of: 46, distinct: true}, original: found.yaml, hash: 753c2eb8bd82ad6d, build: merged.exe, plan: 3474511eb50f3b04}
unpinned: # another run with this failure, for regression tests and simctl fixed
  params: {clients: 2, locks: 1, ops: 5, ttl: 250ms, bound: 1, snapshots: 0, late: false}
  seed: 65
  calm: true
  faults:
    - filter: {type: locks/lock.KeepAlive}
      at: 690ms
      for: 475.2ms
    - delay: {extra: 0s..250ms, target: [c2, c1], way: in}
      at: 0s
      for: 3s
  workload:
    - {op: c1#1, acquire: {lock: l1, wait: 970.713373ms}, at: 535.962699ms}
    - {op: c2#1, acquire: {lock: l1, wait: 1.221288013s}, at: 541.146997ms}
