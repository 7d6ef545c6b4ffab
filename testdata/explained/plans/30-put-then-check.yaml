version: 1
scenario: lock
params: {clients: 4, locks: 2, ops: 80, ttl: 1s, bound: 50000, snapshots: 0, late: false}
seed: 1
semantics: 6
min_chaos: 394.263787ms
calm: true
faults:
  - pause: {target: n1} # only keeps the node idle
    at: 238.787171ms
    for: 155.476616ms
overrides:
  - draw: {node: n1, kind: "raft/election timeout", k: 1} # at the start
    value: 238.787171ms
  - draw: {node: n2, kind: "raft/election timeout", k: 1} # at the start
    value: 174.448503ms
  - draw: {node: c2, kind: think, op: 1, k: 1} # at the start
    value: 59.265517ms
  - draw: {node: c4, kind: kind, op: 1, k: 1} # in step 2
    value: 7
  - sync: {node: n2, file: raft/log, k: 1} # in step 5
    latency: 500µs
  - sync: {node: n2, file: directory, k: 1} # in step 5
    latency: 500µs
  - sync: {node: n3, file: raft/log, k: 1} # in step 7
    latency: 500µs
  - sync: {node: n3, file: directory, k: 1} # in step 7
    latency: 500µs
  - sync: {node: n3, file: raft/log, k: 4} # in step 35
    latency: 500µs
  - message: {from: c3, to: n1, type: locks/lock.Request, k: 1} # sent in step 3
    lost: true
  - message: {from: c1, to: n2, type: locks/lock.Request, k: 1} # sent in step 1
    lost: true
  - message: {from: c4, to: n2, type: locks/lock.Request, k: 1} # sent in step 2
    lost: true
  - message: {from: c2, to: n3, type: locks/lock.Request, k: 1} # step 17; sent in step 4
    latency: 279.986149ms
  - message: {from: n2, to: n1, type: raft/raft.VoteRequest, k: 1} # sent in step 5; only keeps its receiver idle
    lost: true
  - message: {from: n2, to: n3, type: raft/raft.VoteRequest, k: 1} # step 7; sent in step 5
    latency: 1.00202ms
  - message: {from: n3, to: n2, type: raft/raft.VoteReply, k: 1} # step 10; sent in step 7
    latency: 114.309223ms
  - message: {from: c3, to: n1, type: locks/lock.Request, k: 2} # sent in step 9; only keeps its receiver idle
    lost: true
  - message: {from: n3, to: n2, type: raft/raft.AppendReply, k: 1} # sent in step 12
    lost: true
  - message: {from: c1, to: n3, type: locks/lock.Request, k: 1} # sent in step 14
    lost: true
  - message: {from: c4, to: n3, type: locks/lock.Request, k: 1} # step 16; sent in step 15
    latency: 1.00202ms
  - message: {from: n3, to: c4, type: locks/lock.Reply, k: 1} # step 18; sent in step 16
    latency: 1.00202ms
  - message: {from: n3, to: c2, type: locks/lock.Reply, k: 1} # step 19; sent in step 17
    latency: 1.00202ms
  - message: {from: c4, to: n2, type: locks/lock.Request, k: 2} # step 20; sent in step 18
    latency: 1.00202ms
  - message: {from: c2, to: n2, type: locks/lock.Request, k: 1} # step 21; sent in step 19
    latency: 1.50404ms
  - message: {from: c4, to: n2, type: locks/lock.KeepAlive, k: 1} # sent in step 28
    lost: true
  - message: {from: c2, to: n2, type: locks/lock.KeepAlive, k: 1} # sent in step 29
    lost: true
  - message: {from: n2, to: n3, type: raft/raft.Append, k: 3} # sent in step 30
    lost: true
  - message: {from: n2, to: n3, type: raft/raft.Append, k: 4} # step 35; sent in step 34
    latency: 1.00202ms
  - message: {from: n3, to: n2, type: raft/raft.AppendReply, k: 3} # step 37; sent in step 35
    latency: 1.00202ms
workload: drawn
expect: {verdict: violated, properties: {lock.owner-removes: violated, linearizable: violated, lock.failed-try-changes-nothing: violated, lock.holder-knows: stalled}, causes: ["lock.owner-removes: on …, a refused request by … removes … from …, which still holds it", "lock.failed-try-changes-nothing: … refuses … to …, but changes its owner", "lock.holder-knows: session … holds … does not know that", "linearizable: not the holder"], near: {broken: 87, of: 100, distinct: true}, original: found.yaml, hash: 8ef4e38a5864fb30, build: merged.exe, plan: fb79ea0167a2e9eb}
unpinned: # another run with this failure, for regression tests and simctl fixed
  params: {clients: 2, locks: 2, ops: 80, ttl: 1s, bound: 50000, snapshots: 0, late: false}
  seed: 1
  calm: true
  faults: []
  workload:
    - {op: c1#1, try: {lock: l1}, at: 0s}
    - {op: c2#1, acquire: {lock: l1, wait: 349.266132ms}, at: 40ms}
