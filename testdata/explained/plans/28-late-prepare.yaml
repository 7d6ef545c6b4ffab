version: 1
scenario: twopc
params: {participants: 2, clients: 1, accounts: 6, ops: 80, audits: 2, width: 5, decisions: backup, peers: true, batch: 1, snapshots: 0}
seed: 4
semantics: 6
min_chaos: 1.166018181s
calm: true
faults:
  - pause: {target: n3} # only keeps the node idle
    at: 100ms
    for: 665.01616ms
  - pause: {target: n2} # only keeps the node idle
    at: 100ms
    for: 763.00808ms
  - pause: {target: n4} # only keeps the node idle
    at: 100ms
    for: 764.01212ms
  - pause: {target: n1} # only keeps the node idle
    at: 100ms
    for: 815.0101ms
  - pause: {target: n3} # after step 6
    at: 865.01616ms
    for: 201.00404ms
  - pause: {target: n2} # only keeps the node idle
    at: 963.00808ms
    for: 203.010101ms
  - pause: {target: n1} # only keeps the node idle
    at: 1.0150101s
    for: 151.008081ms
overrides:
  - sync: {node: n3, file: log, k: 1} # in step 5
    latency: 500µs
  - sync: {node: n3, file: directory, k: 1} # in step 5
    latency: 500µs
  - message: {from: n2, to: n1, type: twopc.Claim, k: 1} # sent in step 3
    lost: true
  - message: {from: n2, to: n3, type: twopc.Claim, k: 1} # step 5; sent in step 3
    latency: 1.004042ms
  - message: {from: n4, to: n2, type: twopc.Granted, k: 1} # step 12; sent in step 7
    latency: 47.995959ms
  - message: {from: n1, to: n2, type: twopc.Claim, k: 1} # sent in step 11
    lost: true
  - message: {from: n1, to: n3, type: twopc.Claim, k: 1} # sent in step 11
    lost: true
  - message: {from: n1, to: n4, type: twopc.Claim, k: 1} # sent in step 11
    lost: true
  - message: {from: n1, to: n2, type: twopc.Replicated, k: 1} # sent in step 16
    lost: true
  - message: {from: c1, to: n1, type: twopc.Begin, k: 1} # step 19; sent in step 18
    latency: 1.00202ms
  - message: {from: n1, to: c1, type: twopc.Outcome, k: 1} # step 20; sent in step 19
    latency: 1.00202ms
  - message: {from: c1, to: n2, type: twopc.Begin, k: 1} # step 21; sent in step 20
    latency: 1.00202ms
  - message: {from: n2, to: n3, type: twopc.Prepare, k: 1} # step 29; sent in step 21
    latency: 203.01212ms
  - message: {from: n2, to: n4, type: twopc.Prepare, k: 1} # step 22; sent in step 21
    latency: 1.00202ms
  - message: {from: n4, to: n3, type: twopc.Inquiry, k: 1} # step 28; sent in step 27
    latency: 1.00606ms
workload:
  - {op: c1#1, audit: [a1, a2, a3, a4, a5, a6], at: 960ms}
expect: {verdict: violated, properties: {twopc.no-reversal: violated, progress: unknown, twopc.agreement: violated, panic: violated}, causes: ["twopc.no-reversal: … had aborted …, but has changed it to prepared", "twopc.agreement: … commits …, which … has aborted", "panic: twopc: … is told to commit …, which it has not voted for, in twopc.(*Participant).commit, called by twopc.(*Participant).onCommit"], near: {broken: 37, of: 100, distinct: true}, original: found.yaml, hash: a869c8f617dcc699, build: merged.exe, plan: ccbcbe9dba9a3c5c}
unpinned: # another run with this failure, for regression tests and simctl fixed
  params: {participants: 2, clients: 1, accounts: 6, ops: 80, audits: 2, width: 5, decisions: backup, peers: true, batch: 1, snapshots: 0}
  seed: 4
  calm: true
  faults:
    - partition: {groups: [[n3], [n2]]}
      at: 960ms
      for: 260ms
  workload:
    - {op: c1#1, audit: [a1, a2, a3, a4, a5, a6], at: 960ms}
