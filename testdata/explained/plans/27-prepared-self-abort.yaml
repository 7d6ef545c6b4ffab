version: 1
scenario: twopc
params: {participants: 1, clients: 2, accounts: 6, ops: 80, audits: 2, width: 3, decisions: alone, peers: true, batch: 1, snapshots: 0}
seed: 1
semantics: 6
min_chaos: 300.000001ms
calm: true
faults:
  - pause: {target: n1} # after step 8
    at: 100ms
    for: 200.000001ms
overrides:
  - message: {from: n1, to: n2, type: twopc.Commit, k: 1} # sent in step 7
    lost: true
  - message: {from: n1, to: c1, type: twopc.Outcome, k: 2} # sent in step 7; only keeps its receiver idle
    lost: true
  - message: {from: c2, to: n1, type: twopc.Begin, k: 1} # not within the steps
    lost: true
workload:
  - {op: c1#1, transfer: {a4: -24, a3: 24}, at: 0s}
expect: {verdict: violated, properties: {twopc.agreement: violated, progress: unknown, panic: violated}, causes: ["twopc.agreement: … aborts …, which … has committed", "panic: twopc: … is told to commit …, which it has not voted for, in twopc.(*Participant).commit, called by twopc.(*Participant).onCommit"], near: {broken: 50, of: 100, distinct: true}, original: found.yaml, hash: 96aaedec3fbe2a17, build: merged.exe, plan: 43de6883fb5541ab}
unpinned: # another run with this failure, for regression tests and simctl fixed
  params: {participants: 1, clients: 2, accounts: 6, ops: 80, audits: 2, width: 3, decisions: alone, peers: true, batch: 1, snapshots: 0}
  seed: 1
  calm: true
  faults:
    - isolate: {target: n1}
      at: 50ms
      for: 380ms
  workload:
    - {op: c1#1, transfer: {a4: -24, a3: 24}, at: 0s}
    - {op: c2#1, transfer: {a4: -14, a5: 14}, at: 10ms}
