version: 1
scenario: es
params: {nodes: 1, clients: 3, streams: 3, ops: 150, snapshots: 0}
seed: 1
semantics: 5
min_chaos: 156.420046ms
calm: true
faults: []
overrides:
  - draw: {node: n1, kind: "raft/election timeout", k: 1} # at the start
    value: 150.918023ms
  - draw: {node: c2, kind: think, op: 1, k: 1} # at the start
    value: 148.556431ms
  - draw: {node: c3, kind: think, op: 1, k: 1} # at the start
    value: 148.937495ms
  - sync: {node: n1, file: raft/log, k: 1} # in step 3
    latency: 500µs
  - draw: {node: c3, kind: think, op: 2, k: 1} # in step 9
    value: 2.02µs
  - draw: {node: c2, kind: think, op: 2, k: 1} # in step 8
    value: 2.02µs
workload: {c1: 0, c2: 2, c3: 2} # each of these clients is ended after so many operations
expect: {verdict: violated, properties: {no-lost-update: violated}, causes: ["no-lost-update: lost update"], near: {broken: 24, of: 100, distinct: true}, original: found.yaml, hash: 5c0a68f9b96997ec, build: merged.exe, plan: c5a1472cddcc17bf}
unpinned: # another run with this failure, for regression tests and simctl fixed
  params: {nodes: 1, clients: 3, streams: 3, ops: 150, snapshots: 0}
  seed: 1
  calm: true
  faults: []
  workload: {c1: 0, c2: 2, c3: 2}
