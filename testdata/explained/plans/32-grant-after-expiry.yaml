version: 1
scenario: lock
params: {clients: 2, locks: 1, ops: 5, ttl: 250ms, bound: 1, snapshots: 0, late: false}
seed: 65
semantics: 6
min_chaos: 803.671238ms
calm: true
faults:
  - pause: {target: n3} # only keeps the node idle
    at: 175.997486ms
    for: 330.679816ms
  - pause: {target: n2} # only keeps the node idle
    at: 185.158151ms
    for: 94.662278ms
  - pause: {target: n2} # after step 24
    at: 549.671236ms
    for: 200.500001ms
  - pause: {target: n1} # after step 25
    at: 566.94803ms
    for: 234.223208ms
  - pause: {target: n3} # only keeps the node idle
    at: 724.424879ms
    for: 79.246359ms
overrides:
  - draw: {node: n2, kind: "raft/election timeout", k: 2} # in step 1
    value: 219.852828ms
  - sync: {node: n2, file: raft/log, k: 1} # in step 1
    latency: 500µs
  - sync: {node: n2, file: directory, k: 1} # in step 1
    latency: 500µs
  - sync: {node: n1, file: raft/log, k: 1} # in step 3
    latency: 500µs
  - sync: {node: n1, file: directory, k: 1} # in step 3
    latency: 500µs
  - draw: {node: n3, kind: "raft/election timeout", k: 2} # in step 7
    value: 178.267781ms
  - sync: {node: n3, file: raft/log, k: 1} # in step 7
    latency: 500µs
  - sync: {node: n3, file: directory, k: 1} # in step 7
    latency: 500µs
  - sync: {node: n3, file: raft/log, k: 2} # in step 9
    latency: 500µs
  - sync: {node: n2, file: raft/log, k: 3} # in step 17
    latency: 500µs
  - sync: {node: n2, file: raft/log, k: 4} # in step 19
    latency: 500µs
  - sync: {node: n3, file: raft/log, k: 3} # in step 22
    latency: 500µs
  - sync: {node: n1, file: raft/log, k: 2} # in step 46
    latency: 500µs
  - message: {from: n2, to: n1, type: raft/raft.VoteRequest, k: 1} # step 45; sent in step 1
    duplicated: true
  - message: {from: n2, to: n1, type: raft/raft.VoteRequest, k: 1} # step 3; sent in step 1
    latency: 1.00202ms
  - message: {from: n2, to: n1, type: raft/raft.VoteRequest, k: 1, copy: 1} # step 45; sent in step 1
    latency: 286.127601ms
  - message: {from: n2, to: n3, type: raft/raft.VoteRequest, k: 1} # sent in step 1
    lost: true
  - message: {from: n1, to: n2, type: raft/raft.VoteReply, k: 1} # step 5; sent in step 3
    latency: 216.848788ms
  - message: {from: n2, to: n1, type: raft/raft.Append, k: 1} # sent in step 5
    lost: true
  - message: {from: n2, to: n3, type: raft/raft.Append, k: 1} # step 9; sent in step 5
    latency: 8.006066ms
  - message: {from: n3, to: n1, type: raft/raft.VoteRequest, k: 1} # sent in step 7
    lost: true
  - message: {from: n3, to: n2, type: raft/raft.VoteRequest, k: 1} # sent in step 7
    lost: true
  - message: {from: n3, to: n2, type: raft/raft.AppendReply, k: 1} # step 21; sent in step 9
    latency: 36.979795ms
  - message: {from: c1, to: n2, type: locks/lock.Request, k: 1} # step 12; sent in step 11
    latency: 1.00202ms
  - message: {from: n2, to: c1, type: locks/lock.Reply, k: 1} # step 13; sent in step 12
    latency: 1.00202ms
  - message: {from: c1, to: n2, type: locks/lock.Request, k: 2} # step 19; sent in step 13
    latency: 6.690358ms
  - message: {from: c2, to: n3, type: locks/lock.Request, k: 1} # step 15; sent in step 14
    latency: 1.00202ms
  - message: {from: n3, to: c2, type: locks/lock.Reply, k: 1} # step 16; sent in step 15
    latency: 1.00202ms
  - message: {from: c2, to: n2, type: locks/lock.Request, k: 1} # step 17; sent in step 16
    latency: 1.00202ms
  - message: {from: n2, to: n3, type: raft/raft.Append, k: 2} # step 22; sent in step 21
    latency: 1ms
  - message: {from: n3, to: n2, type: raft/raft.AppendReply, k: 2} # step 24; sent in step 22
    latency: 1.008079ms
  - message: {from: n2, to: c2, type: locks/lock.Reply, k: 1} # step 32; sent in step 24
    latency: 208.729988ms
  - message: {from: c1, to: n2, type: locks/lock.KeepAlive, k: 1} # sent in step 25
    lost: true
  - message: {from: c1, to: n3, type: locks/lock.KeepAlive, k: 1} # sent in step 26
    lost: true
  - message: {from: c1, to: n1, type: locks/lock.KeepAlive, k: 1} # sent in step 27
    lost: true
  - message: {from: c1, to: n2, type: locks/lock.KeepAlive, k: 2} # sent in step 28
    lost: true
  - message: {from: n2, to: n1, type: raft/raft.Append, k: 2} # sent in step 29
    lost: true
  - message: {from: c2, to: n2, type: locks/lock.KeepAlive, k: 1} # sent in step 32
    lost: true
  - message: {from: n2, to: n1, type: raft/raft.Append, k: 3} # step 46; sent in step 43
    latency: 1ms
  - message: {from: n1, to: n2, type: raft/raft.AppendReply, k: 1} # step 48; sent in step 46
    latency: 1ms
workload:
  - {op: c1#1, acquire: {lock: l1, wait: 970.713373ms}, at: 535.962699ms}
  - {op: c2#1, acquire: {lock: l1, wait: 1.221288013s}, at: 541.146997ms}
expect: {verdict: violated, properties: {lock.no-stray-lock: violated, progress: stalled}, causes: ["lock.no-stray-lock: on … still belongs to …, whose lease has expired", "progress: no operation completed within … after the faults stopped, although these servers were healthy: …"], near: {broken: 10, of: 46, distinct: true}, original: found.yaml, hash: 4905b05bee54366a, build: merged.exe, plan: 5dd3bf50aa86bfb8}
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
