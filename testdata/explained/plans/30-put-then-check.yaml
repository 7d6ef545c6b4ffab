version: 1
scenario: lock
params: {clients: 4, locks: 2, ops: 80, ttl: 1s, bound: 50000, snapshots: 0, late: false}
seed: 1
semantics: 5
min_chaos: 174.516163ms
calm: true
faults: []
overrides:
  - draw: {node: n2, kind: "raft/election timeout", k: 1} # at the start
    value: 150ms
  - draw: {node: c1, kind: think, op: 1, k: 1} # at the start
    value: 2.02µs
  - draw: {node: c3, kind: think, op: 1, k: 1} # at the start
    value: 2.02µs
  - sync: {node: n2, file: raft/log, k: 1} # in step 5
    latency: 500µs
  - sync: {node: n2, file: directory, k: 1} # in step 5
    latency: 500µs
  - sync: {node: n1, file: raft/log, k: 2} # in step 11
    latency: 500µs
  - sync: {node: n1, file: raft/log, k: 3} # in step 18
    latency: 500µs
  - sync: {node: n1, file: raft/log, k: 4} # in step 27
    latency: 500µs
  - sync: {node: n1, file: raft/log, k: 5} # in step 31
    latency: 500µs
  - message: {from: c1, to: n2, type: locks/lock.Request, k: 1} # step 10; sent in step 1
    latency: 156.50808ms
  - message: {from: c3, to: n1, type: locks/lock.Request, k: 1} # step 20; sent in step 2
    latency: 165.497982ms
  - message: {from: c2, to: n3, type: locks/lock.Request, k: 1} # sent in step 3; only keeps its receiver idle
    lost: true
  - message: {from: c4, to: n2, type: locks/lock.Request, k: 1} # sent in step 4
    lost: true
  - message: {from: n2, to: n1, type: raft/raft.VoteRequest, k: 1} # step 7; sent in step 5
    latency: 1.00202ms
  - message: {from: n2, to: n3, type: raft/raft.VoteRequest, k: 1} # sent in step 5; only keeps its receiver idle
    lost: true
  - message: {from: n1, to: n2, type: raft/raft.VoteReply, k: 1} # step 9; sent in step 7
    latency: 1.00202ms
  - message: {from: n2, to: n1, type: raft/raft.Append, k: 1} # step 11; sent in step 9
    latency: 1.00202ms
  - message: {from: n2, to: n3, type: raft/raft.Append, k: 1} # sent in step 9; only keeps its receiver idle
    lost: true
  - message: {from: n2, to: c1, type: locks/lock.Reply, k: 1} # step 14; sent in step 10
    latency: 1.00202ms
  - message: {from: c1, to: n2, type: locks/lock.Request, k: 2} # step 15; sent in step 14
    latency: 1.00202ms
  - message: {from: n2, to: n1, type: raft/raft.Append, k: 2} # step 18; sent in step 17
    latency: 1.00202ms
  - message: {from: n1, to: n2, type: raft/raft.AppendReply, k: 2} # step 21; sent in step 18
    latency: 1.00202ms
  - message: {from: n2, to: c1, type: locks/lock.Reply, k: 2} # step 22; sent in step 21
    latency: 1.00202ms
  - message: {from: c1, to: n2, type: locks/lock.KeepAlive, k: 1} # sent in step 22
    lost: true
  - message: {from: n2, to: c1, type: locks/lock.Reply, k: 3} # sent in step 30; only keeps its receiver idle
    lost: true
  - message: {from: c3, to: n2, type: locks/lock.Request, k: 2} # step 35; sent in step 34
    latency: 1.00202ms
  - message: {from: n2, to: n1, type: raft/raft.Append, k: 5} # step 36; sent in step 35
    latency: 1.00202ms
  - message: {from: n1, to: n2, type: raft/raft.AppendReply, k: 5} # step 39; sent in step 36
    latency: 1.00202ms
workload: drawn
expect: {verdict: violated, properties: {lock.owner-removes: violated, linearizable: violated, lock.failed-try-changes-nothing: violated, lock.no-stray-lock: violated, lock.holder-knows: stalled}, causes: ["lock.owner-removes: on …, a refused request by … removes … from …, which still holds it", "lock.failed-try-changes-nothing: … refuses … to …, but changes its owner", "lock.holder-knows: session … holds … does not know that", "lock.no-stray-lock: on … still belongs to …, whose lease has expired", "linearizable: not the holder"], near: {broken: 87, of: 100, distinct: true}, original: found.yaml, hash: 5eac248ba7899d3a, build: merged.exe, plan: 50215e7e1f6a7955}
unpinned: # another run with this failure, for regression tests and simctl fixed
  params: {clients: 2, locks: 2, ops: 80, ttl: 1s, bound: 50000, snapshots: 0, late: false}
  seed: 1
  calm: true
  faults: []
  workload:
    - {op: c1#1, try: {lock: l1}, at: 0s}
    - {op: c2#1, acquire: {lock: l1, wait: 349.266132ms}, at: 40ms}
