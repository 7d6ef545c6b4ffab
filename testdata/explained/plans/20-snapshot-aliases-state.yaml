version: 1
scenario: raft-snapshot
params: {nodes: 4, clients: 3, keys: 4, ops: 100, reads: log, prevote: false, checkquorum: false, handover: 0s, batch: 63, window: 0, snapshots: 5, chunk: 64, trailing: 0, changes: none, every: 200ms, mix: all, pace: steady, scale: 1, baddisk: false}
seed: 27360
calm: true
faults:
  - sync_fail: {ppm: 173698, target: any, was: n1}
    at: 0s
    for: 720ms
  - clock_freeze: {target: leader, was: n4}
    at: 270ms
    for: 450ms
workload:
  - {op: c1#1, put: {key: k3}, at: 50ms}
  - {op: c2#1, put: {key: k4}, at: 210ms}
  - {op: c3#1, get: {key: k3}, at: 270ms}
  - {op: c2#2, get: {key: k1}, at: 440ms}
  - {op: c3#2, put: {key: k1}, at: 510ms}
expect: {verdict: violated, properties: {raft.state-machine-safety: violated}, near: {broken: 8, of: 100, distinct: true}, original: found.yaml, hash: 1b0b7a3b147e3785, build: merged.exe, plan: ead5520664c2d5df}
