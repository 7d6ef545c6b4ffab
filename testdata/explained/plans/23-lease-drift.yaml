version: 1
scenario: raft-lease
params: {nodes: 3, clients: 2, keys: 3, ops: 1, ppm: 200000, bound: 200000, heartbeat: 50ms, script: true, prevote: true, handover: 0s, batch: 1, window: 0, snapshots: 0, chunk: 32768, trailing: -1, changes: none, every: 200ms, mix: reads, pace: steady, scale: 1}
seed: 75561
calm: true
faults:
  - isolate: {target: leader, was: n2}
    at: 710ms
    for: 570ms
  - isolate: {target: leader, was: n3}
    at: 2.23s
    for: 420ms
  - clock_drift: {target: n3, ppm: -200000}
    at: 0s
workload:
  - {op: c1#2, get: {key: k3}, at: 2.52s}
expect: {verdict: violated, properties: {raft.read-is-current: violated}, near: {broken: 4, of: 100, distinct: true}, original: found.yaml, hash: 85b9945dab7156e0, build: merged.exe, plan: 6e8dc35cf176529b}
