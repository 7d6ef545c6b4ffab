version: 1
scenario: raft-membership
params: {nodes: 5, clients: 1, keys: 4, ops: 200, reads: log, prevote: true, checkquorum: true, handover: 0s, batch: 64, window: 0, snapshots: 20, chunk: 65536, trailing: 0, every: 200ms, mix: all, pace: steady, scale: 1}
seed: 312
calm: true
faults:
  - reorder: {ppm: 133675, window: 237ms} # before step 1
    at: 0s
    for: 1.5s
  - partition: {target: minority, with: leader, was: [n2, n4]} # after step 60
    at: 520ms
    for: 570ms
workload: []
expect: {verdict: violated, properties: {raft.one-leader-per-term: violated, raft.state-machine-safety: violated, panic: violated}, near: {broken: 0, of: 100, distinct: true}, futures: {broken: 10, of: 401, distinct: true, after: 294, hash: b02936fcffd9a3be}, seeds: {broken: 0, of: 110, distinct: true, params: {nodes: 5, clients: 3, keys: 4, ops: 200, reads: log, prevote: true, checkquorum: true, handover: 0s, batch: 64, window: 0, snapshots: 20, chunk: 65536, trailing: 0, every: 200ms, mix: all, pace: steady, scale: 1}}, tested: [checker, property, witness, "operation append", "operation cas", "operation delete", "operation get", "operation put"], original: found.yaml, hash: ab1e7bf1834ece77, build: merged.exe, plan: ef98b9462ca55a18}
