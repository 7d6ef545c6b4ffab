version: 1
scenario: raft-single-change
params: {nodes: 4, clients: 1, keys: 4, ops: 200, script: true, reads: log, prevote: true, checkquorum: true, handover: 0s, batch: 64, window: 0, snapshots: 0, chunk: 65536, trailing: -1, every: 30ms, mix: all, pace: steady, scale: 1}
seed: 37
calm: true
faults:
  - isolate: {target: leader, was: n3} # after step 34
    at: 180ms
    moment: {timeout: kv.reshapeDue}
    for: 280ms
  - partition: {groups: [[n3, n4], [n1, n2]]} # after step 66
    at: 460ms
    for: 430ms
workload: []
expect: {verdict: violated, properties: {raft.leader-completeness: violated, panic: violated}, causes: ["raft.leader-completeness: … leads term … without entry …, which … committed in term …", "panic: raft: a leader overwrites a committed entry, in raft.(*Node).merge, called by raft.(*Node).answer"], near: {broken: 0, of: 100, distinct: true}, seeds: {broken: 3, of: 26, distinct: true, failed: [1, 5, 26], params: {nodes: 4, clients: 3, keys: 4, ops: 200, script: true, reads: log, prevote: true, checkquorum: true, handover: 0s, batch: 64, window: 0, snapshots: 0, chunk: 65536, trailing: -1, every: 30ms, mix: all, pace: steady, scale: 1}}, tested: [checker, property, witness, "operation append", "operation cas", "operation delete", "operation get", "operation put"], original: found.yaml, hash: d48389ed6e74b8e2, build: merged.exe, plan: f42bd9ded8beb203, seal: 4c420abf}
