version: 1
scenario: lock
params: {clients: 2, locks: 1, ops: 5, ttl: 250ms, bound: 1, snapshots: 0, late: false}
seed: 65
semantics: 5
min_chaos: 802.167199ms
calm: true
faults:
  - pause: {target: n2} # after step 8
    at: 312.649018ms
    for: 223.313682ms
  - pause: {target: n3} # only keeps the node idle
    at: 558.149018ms
    for: 244.018181ms
  - pause: {target: n2} # after step 31
    at: 585.9627ms
    for: 166.206518ms
overrides:
  - draw: {node: n2, kind: "raft/election timeout", k: 1} # at the start
    value: 150.390185ms
  - draw: {node: n3, kind: "raft/election timeout", k: 1} # at the start
    value: 290ms
  - sync: {node: n1, file: raft/log, k: 2} # in step 12
    latency: 500µs
  - sync: {node: n2, file: raft/log, k: 3} # in step 17
    latency: 500µs
  - sync: {node: n2, file: raft/log, k: 4} # in step 20
    latency: 500µs
  - sync: {node: n1, file: raft/log, k: 3} # in step 23
    latency: 500µs
  - sync: {node: n1, file: raft/log, k: 4} # in step 39
    latency: 500µs
  - sync: {node: n2, file: raft/log, k: 7} # in step 47
    latency: 500µs
  - sync: {node: n2, file: raft/log, k: 8} # in step 47
    latency: 500µs
  - sync: {node: n1, file: raft/log, k: 5} # in step 51
    latency: 500µs
  - message: {from: n2, to: n1, type: raft/raft.VoteRequest, k: 1} # step 3; sent in step 1
    latency: 102.258833ms
  - message: {from: n2, to: n3, type: raft/raft.VoteRequest, k: 1} # sent in step 1
    lost: true
  - message: {from: n1, to: n2, type: raft/raft.VoteReply, k: 1} # step 5; sent in step 3
    latency: 8ms
  - message: {from: n2, to: n1, type: raft/raft.Append, k: 1} # sent in step 5
    lost: true
  - message: {from: n3, to: n2, type: raft/raft.AppendReply, k: 1} # sent in step 7
    lost: true
  - message: {from: c1, to: n2, type: locks/lock.Request, k: 1} # step 15; sent in step 9
    latency: 7.184299ms
  - message: {from: n2, to: n1, type: raft/raft.Append, k: 2} # step 12; sent in step 10
    latency: 5.184298ms
  - message: {from: n2, to: n3, type: raft/raft.Append, k: 2} # sent in step 10
    lost: true
  - message: {from: c2, to: n3, type: locks/lock.Request, k: 1} # step 14; sent in step 11
    latency: 1.00202ms
  - message: {from: n1, to: n2, type: raft/raft.AppendReply, k: 1} # step 22; sent in step 12
    latency: 4.506061ms
  - message: {from: n3, to: c2, type: locks/lock.Reply, k: 1} # step 16; sent in step 14
    latency: 1.00202ms
  - message: {from: n2, to: c1, type: locks/lock.Reply, k: 1} # step 19; sent in step 15
    latency: 1.50606ms
  - message: {from: c2, to: n2, type: locks/lock.Request, k: 1} # step 17; sent in step 16
    latency: 1.00202ms
  - message: {from: c1, to: n2, type: locks/lock.Request, k: 2} # step 20; sent in step 19
    latency: 1ms
  - message: {from: n2, to: n1, type: raft/raft.Append, k: 3} # step 23; sent in step 22
    latency: 1.002019ms
  - message: {from: n1, to: n2, type: raft/raft.AppendReply, k: 2} # step 25; sent in step 23
    latency: 1.00202ms
  - message: {from: n2, to: c2, type: locks/lock.Reply, k: 1} # step 29; sent in step 25
    latency: 13.515143ms
  - message: {from: c1, to: n2, type: locks/lock.KeepAlive, k: 1} # sent in step 26
    lost: true
  - message: {from: n2, to: n1, type: raft/raft.Append, k: 4} # sent in step 27
    lost: true
  - message: {from: c2, to: n2, type: locks/lock.KeepAlive, k: 1} # sent in step 29
    lost: true
  - message: {from: c1, to: n1, type: locks/lock.KeepAlive, k: 1} # sent in step 34
    lost: true
  - message: {from: c2, to: n1, type: locks/lock.KeepAlive, k: 1} # sent in step 35
    lost: true
  - message: {from: c1, to: n2, type: locks/lock.KeepAlive, k: 2} # sent in step 36
    lost: true
  - message: {from: c2, to: n2, type: locks/lock.KeepAlive, k: 2} # sent in step 37
    lost: true
  - message: {from: n2, to: n1, type: raft/raft.Append, k: 5} # step 39; sent in step 38
    latency: 1.00202ms
  - message: {from: n1, to: n2, type: raft/raft.AppendReply, k: 3} # step 50; sent in step 39
    latency: 45.99192ms
  - message: {from: n2, to: n1, type: raft/raft.Append, k: 6} # step 51; sent in step 50
    latency: 1.00202ms
  - message: {from: n1, to: n2, type: raft/raft.AppendReply, k: 4} # step 53; sent in step 51
    latency: 1.00202ms
workload:
  - {op: c1#1, acquire: {lock: l1, wait: 970.713373ms}, at: 535.962699ms}
  - {op: c2#1, acquire: {lock: l1, wait: 1.221288013s}, at: 541.146997ms}
expect: {verdict: violated, properties: {lock.no-stray-lock: violated, progress: stalled}, causes: ["lock.no-stray-lock: on … still belongs to …, whose lease has expired", "progress: no operation completed within … after the faults stopped, although these servers were healthy: …"], near: {broken: 10, of: 46, distinct: true}, original: found.yaml, hash: a75697be248c6572, build: merged.exe, plan: 3a7b64ac4e0635ab}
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
