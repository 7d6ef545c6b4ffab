version: 1
scenario: twopc
params: {participants: 1, clients: 1, accounts: 6, ops: 80, audits: 2, width: 3, decisions: alone, peers: true, batch: 1, snapshots: 0}
seed: 1
semantics: 6
min_chaos: 22.000001ms
calm: true
faults: []
workload: []
expect: {verdict: violated, properties: {twopc.saved-before-said: violated, twopc.all-voted-yes: violated}, causes: ["twopc.saved-before-said: … reports that … is prepared before persisting it", "twopc.all-voted-yes: … commits … before … persists its yes vote"], near: {broken: 100, of: 100, distinct: true}, original: found.yaml, hash: 95f040f4df6b128c, build: merged.exe, plan: e2c37f8e10dac01d}
unpinned: # another run with this failure, for regression tests and simctl fixed
  params: {participants: 1, clients: 1, accounts: 6, ops: 80, audits: 2, width: 3, decisions: alone, peers: true, batch: 1, snapshots: 0}
  seed: 1
  calm: true
  faults: []
  workload:
    - {op: c1#1, transfer: {a2: -51, a3: 26, a5: 25}, at: 0s}
