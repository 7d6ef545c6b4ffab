version: 1
scenario: raft-single-change
params: {nodes: 4, clients: 1, keys: 4, ops: 5, script: true, reads: log, prevote: true, checkquorum: true, handover: 0s, batch: 5, window: 0, snapshots: 0, chunk: 5, trailing: -1, every: 30ms, mix: all, pace: steady, scale: 1}
seed: 1044
calm: true
faults:
  - isolate: {target: leader, was: n2}
    at: 410ms
    moment: {timeout: kv.reshapeDue}
    for: 260ms
  - partition: {groups: [[n1, n4], [n2, n3]]}
    at: 930ms
    for: 200ms
workload: []
expect: {verdict: violated, properties: {raft.leader-completeness: violated, raft.state-machine-safety: violated, panic: violated}, near: {broken: 0, of: 100, distinct: true}, seeds: {broken: 3, of: 26, distinct: true, failed: [1, 5, 26], params: {nodes: 4, clients: 3, keys: 4, ops: 200, script: true, reads: log, prevote: true, checkquorum: true, handover: 0s, batch: 64, window: 0, snapshots: 0, chunk: 65536, trailing: -1, every: 30ms, mix: all, pace: steady, scale: 1}}, tested: [checker, property, witness, "operation append", "operation cas", "operation delete", "operation get", "operation put"], original: found.yaml, hash: 8229946f2a7ff806, build: merged.exe, plan: 42426f5fc415aa8e}
