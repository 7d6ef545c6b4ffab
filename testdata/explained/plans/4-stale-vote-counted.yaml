version: 1
scenario: raft
params: {nodes: 3, clients: 1, keys: 4, ops: 200, partial: false, reads: log, prevote: false, checkquorum: false, handover: 0s, batch: 64, window: 0, snapshots: 0, chunk: 65536, trailing: -1, changes: none, every: 200ms, mix: all, pace: steady, scale: 1}
seed: 58189
calm: true
faults:
  - crash: {target: n1, model: keep-all}
    at: 314.4ms
    for: 60.6ms
  - flap: {down: 148.3ms, up: 203ms}
    at: 375ms
    for: 174.9375ms
  - clog: {target: any, was: n1}
    at: 549.9375ms
    for: 549.9375ms
workload: []
expect: {verdict: violated, properties: {raft.leader-completeness: violated, progress: unknown, panic: violated}, near: {broken: 1, of: 100, distinct: true}, futures: {broken: 10, of: 143, distinct: true}, original: found.yaml, hash: 4b065bd6fb84c371, build: merged.exe, plan: 6be5fc695da145e3}
