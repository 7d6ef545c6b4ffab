version: 1
scenario: lock
params: {clients: 4, locks: 2, ops: 80, ttl: 1s, bound: 50000, snapshots: 0, late: false}
seed: 1
semantics: 6
min_chaos: 192.364573ms
calm: true
faults: []
overrides:
  - draw: {node: n1, kind: "raft/election timeout", k: 1} # at the start
    value: 170.364568ms
  - draw: {node: c3, kind: think, op: 1, k: 1} # at the start
    value: 56.045032ms
  - draw: {node: c3, kind: lock, op: 1, k: 1} # in step 4
    value: 0
  - sync: {node: n1, file: raft/log, k: 1} # in step 5
    latency: 500µs
  - sync: {node: n1, file: directory, k: 1} # in step 5
    latency: 500µs
  - sync: {node: n3, file: raft/log, k: 1} # in step 7
    latency: 500µs
  - sync: {node: n3, file: directory, k: 1} # in step 7
    latency: 500µs
  - sync: {node: n2, file: raft/log, k: 1} # in step 10
    latency: 500µs
  - sync: {node: n2, file: directory, k: 1} # in step 10
    latency: 500µs
  - sync: {node: n2, file: raft/log, k: 2} # in step 19
    latency: 500µs
  - message: {from: c1, to: n2, type: locks/lock.Request, k: 1} # sent in step 2
    lost: true
  - message: {from: c2, to: n3, type: locks/lock.Request, k: 1} # sent in step 1
    lost: true
  - message: {from: c4, to: n2, type: locks/lock.Request, k: 1} # step 11; sent in step 3
    latency: 137.683735ms
  - message: {from: c3, to: n1, type: locks/lock.Request, k: 1} # step 14; sent in step 4
    latency: 121.319537ms
  - message: {from: n1, to: n2, type: raft/raft.VoteRequest, k: 1} # sent in step 5
    lost: true
  - message: {from: n1, to: n3, type: raft/raft.VoteRequest, k: 1} # step 7; sent in step 5
    latency: 1ms
  - message: {from: n3, to: n1, type: raft/raft.VoteReply, k: 1} # step 9; sent in step 7
    latency: 1ms
  - message: {from: n1, to: n2, type: raft/raft.Append, k: 1} # step 10; sent in step 9
    latency: 1ms
  - message: {from: n1, to: n3, type: raft/raft.Append, k: 1} # sent in step 9; only keeps its receiver idle
    lost: true
  - message: {from: n2, to: c4, type: locks/lock.Reply, k: 1} # step 15; sent in step 11
    latency: 1.000001ms
  - message: {from: n1, to: n2, type: raft/raft.Append, k: 2} # step 19; sent in step 18
    latency: 1ms
  - message: {from: n2, to: n1, type: raft/raft.AppendReply, k: 2} # step 22; sent in step 19
    latency: 1ms
  - message: {from: n1, to: c4, type: locks/lock.Reply, k: 1} # step 23; sent in step 22
    latency: 1ms
  - message: {from: c4, to: n1, type: locks/lock.KeepAlive, k: 1} # sent in step 23
    lost: true
  - message: {from: c4, to: n1, type: locks/lock.Request, k: 2} # step 24; sent in step 23
    latency: 1ms
  - message: {from: n1, to: c4, type: locks/lock.Reply, k: 2} # sent in step 30; only keeps its receiver idle
    lost: true
  - message: {from: c3, to: n1, type: locks/lock.Request, k: 3} # step 35; sent in step 34
    latency: 1ms
  - message: {from: n1, to: n2, type: raft/raft.Append, k: 5} # step 36; sent in step 35
    latency: 1ms
  - message: {from: n2, to: n1, type: raft/raft.AppendReply, k: 5} # step 39; sent in step 36
    latency: 1ms
workload: drawn
expect: {verdict: violated, properties: {lock.owner-removes: violated, linearizable: violated, lock.failed-try-changes-nothing: violated, lock.no-stray-lock: violated, lock.holder-knows: stalled}, causes: ["lock.owner-removes: on …, a refused request by … removes … from …, which still holds it", "lock.failed-try-changes-nothing: … refuses … to …, but changes its owner", "lock.holder-knows: session … holds … does not know that", "lock.no-stray-lock: on … still belongs to …, whose lease has expired", "linearizable: holder refused"], near: {broken: 87, of: 100, distinct: true}, original: found.yaml, hash: e4e16e78ccf7cdeb, build: merged.exe, plan: b0969dfe33c98de4}
unpinned: # another run with this failure, for regression tests and simctl fixed
  params: {clients: 2, locks: 2, ops: 80, ttl: 1s, bound: 50000, snapshots: 0, late: false}
  seed: 1
  calm: true
  faults: []
  workload:
    - {op: c1#1, try: {lock: l1}, at: 0s}
    - {op: c2#1, acquire: {lock: l1, wait: 349.266132ms}, at: 40ms}
