version: 1
scenario: twopc
params: {participants: 1, clients: 1, accounts: 6, ops: 80, audits: 2, width: 3, decisions: alone, peers: true, batch: 1, snapshots: 0}
seed: 1
semantics: 6
min_chaos: 25.500001ms
max_chaos: 25.500001ms
calm: true
faults: []
overrides:
  - message: {from: n2, to: n1, type: twopc.Vote, k: 1} # sent in step 5
    lost: true
workload:
  - {op: c1#1, transfer: {a4: -24, a3: 24}, at: 0s}
expect: {verdict: stalled, properties: {progress: stalled}, causes: ["progress: no operation completed within … after the faults stopped, although these servers were healthy: …"], near: {broken: 17, of: 100, distinct: true}, original: found.yaml, hash: ab6ae79b83012591, build: merged.exe, plan: 9e62ed047671c4e7}
unpinned: # another run with this failure, for regression tests and simctl fixed
  params: {participants: 1, clients: 1, accounts: 6, ops: 80, audits: 2, width: 3, decisions: alone, peers: true, batch: 1, snapshots: 0}
  seed: 1
  calm: true
  faults:
    - isolate: {target: n1}
      at: 25ms
      for: 1ms
  workload:
    - {op: c1#1, transfer: {a4: -24, a3: 24}, at: 0s}
