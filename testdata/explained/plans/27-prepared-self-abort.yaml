version: 1
scenario: twopc
params: {participants: 1, clients: 1, accounts: 6, ops: 40, audits: 2, width: 3, decisions: raft, peers: true, batch: 1, snapshots: 0}
seed: 3179
faults: []
workload:
  - {op: c1#1, audit: [a1, a2, a3, a4, a5, a6], at: 100ms}
expect: {verdict: violated, properties: {twopc.agreement: violated, progress: unknown, panic: violated}, causes: ["twopc.agreement: … aborts …, which … has committed", "panic: twopc: … is told to commit …, which it has not voted for, in twopc.(*Participant).commit, called by twopc.(*Participant).onCommit"], near: {broken: 3, of: 100, distinct: true}, seeds: {broken: 2, of: 4, distinct: true, failed: [2, 4], params: {participants: 3, clients: 4, accounts: 6, ops: 80, audits: 2, width: 3, decisions: raft, peers: true, batch: 1, snapshots: 0}}, tested: [checker, property, witness, "operation audit", "operation transfer"], original: found.yaml, hash: badd887d57afe177, build: merged.exe, plan: 7dceaf5a3bcdb140, seal: edfb13ee}
