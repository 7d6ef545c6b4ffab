version: 1
scenario: twopc
params: {participants: 1, clients: 1, accounts: 6, ops: 80, audits: 2, width: 3, decisions: alone, peers: true, batch: 1, snapshots: 0}
seed: 1
semantics: 6
min_chaos: 31.000001ms
calm: true
faults: []
workload: []
expect: {verdict: violated, properties: {twopc.saved-before-said: violated}, causes: ["twopc.saved-before-said: … reports that … is committed before persisting it"], near: {broken: 100, of: 100, distinct: true}, original: found.yaml, hash: a26e393691f963f9, build: merged.exe, plan: 584cfe7a49cf50b1}
unpinned: # another run with this failure, for regression tests and simctl fixed
  params: {participants: 1, clients: 1, accounts: 6, ops: 80, audits: 2, width: 3, decisions: alone, peers: true, batch: 1, snapshots: 0}
  seed: 1
  calm: true
  faults: []
  workload:
    - {op: c1#1, transfer: {a2: -51, a3: 26, a5: 25}, at: 0s}
