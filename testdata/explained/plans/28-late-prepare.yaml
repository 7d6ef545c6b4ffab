version: 1
scenario: twopc
params: {participants: 3, clients: 1, accounts: 6, ops: 80, audits: 2, width: 5, decisions: backup, peers: true, batch: 1, snapshots: 0}
seed: 4
calm: true
faults:
  - partition: {groups: [[n2], [n3]]} # before step 1
    at: 0s
    for: 800ms
workload:
  - {op: c1#1, transfer: {a1: -21, a5: 17, a2: 4}, at: 0s}
expect: {verdict: violated, properties: {twopc.no-reversal: violated, progress: unknown, twopc.agreement: violated, panic: violated}, causes: ["twopc.no-reversal: … had aborted …, but has changed it to prepared", "twopc.agreement: … commits …, which … has aborted", "panic: twopc: … is told to commit …, which it has not voted for, in twopc.(*Participant).commit, called by twopc.(*Participant).onCommit"], near: {broken: 43, of: 100, distinct: true}, seeds: {broken: 3, of: 4, distinct: true, failed: [4, 2, 3], params: {participants: 4, clients: 4, accounts: 6, ops: 80, audits: 2, width: 5, decisions: backup, peers: true, batch: 1, snapshots: 0}}, tested: [checker, property, witness, "operation audit", "operation transfer"], original: found.yaml, hash: 4907fc4a36b32be9, build: merged.exe, plan: ca03930e933308c6, seal: 5f3d8870}
