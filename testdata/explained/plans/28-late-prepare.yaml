version: 1
scenario: twopc
params: {participants: 2, clients: 1, accounts: 6, ops: 80, audits: 2, width: 5, decisions: backup, peers: true, batch: 1, snapshots: 0}
seed: 4
semantics: 6
min_chaos: 1.965516161s
calm: true
faults:
  - pause: {target: n4} # only keeps the node idle
    at: 100ms
    for: 1.46501616s
  - pause: {target: n2} # only keeps the node idle
    at: 100ms
    for: 1.56100404s
  - pause: {target: n1} # only keeps the node idle
    at: 100ms
    for: 1.56300808s
  - pause: {target: n3} # only keeps the node idle
    at: 100ms
    for: 1.5640101s
  - pause: {target: n4} # after step 9
    at: 1.66501616s
    for: 299.99596ms
  - pause: {target: n2} # only keeps the node idle
    at: 1.76100404s
    for: 204.512121ms
  - pause: {target: n1} # only keeps the node idle
    at: 1.76300808s
    for: 202.508081ms
overrides:
  - sync: {node: n4, file: log, k: 1} # in step 8
    latency: 500µs
  - sync: {node: n4, file: directory, k: 1} # in step 8
    latency: 500µs
  - message: {from: c1, to: n1, type: twopc.Begin, k: 1} # sent in step 1
    lost: true
  - message: {from: n2, to: n1, type: twopc.Claim, k: 1} # sent in step 4
    lost: true
  - message: {from: n2, to: n3, type: twopc.Claim, k: 1} # sent in step 4
    lost: true
  - message: {from: n2, to: n4, type: twopc.Claim, k: 1} # sent in step 4
    lost: true
  - message: {from: n1, to: n2, type: twopc.Claim, k: 1} # sent in step 6
    lost: true
  - message: {from: n1, to: n4, type: twopc.Claim, k: 1} # step 8; sent in step 6
    latency: 1.00404ms
  - message: {from: n4, to: n1, type: twopc.Granted, k: 1} # step 13; sent in step 8
    latency: 47.99596ms
  - message: {from: n2, to: n1, type: twopc.Replicated, k: 1} # sent in step 17
    lost: true
  - message: {from: c1, to: n2, type: twopc.Begin, k: 1} # step 20; sent in step 19
    latency: 1.00202ms
  - message: {from: n2, to: c1, type: twopc.Outcome, k: 1} # step 21; sent in step 20
    latency: 1.00202ms
  - message: {from: c1, to: n1, type: twopc.Begin, k: 2} # step 22; sent in step 21
    latency: 1.00202ms
  - message: {from: n1, to: n3, type: twopc.Prepare, k: 1} # step 23; sent in step 22
    latency: 1.00202ms
  - message: {from: n1, to: n4, type: twopc.Prepare, k: 1} # step 30; sent in step 22
    latency: 202.5101ms
  - message: {from: n3, to: n4, type: twopc.Inquiry, k: 1} # step 29; sent in step 27
    latency: 1.002021ms
workload:
  - {op: c1#1, audit: [a1, a2, a3, a4, a5, a6], at: 960ms}
expect: {verdict: violated, properties: {twopc.no-reversal: violated, progress: unknown, twopc.agreement: violated, panic: violated}, causes: ["twopc.no-reversal: … had aborted …, but has changed it to prepared", "twopc.agreement: … commits …, which … has aborted", "panic: twopc: … is told to commit …, which it has not voted for, in twopc.(*Participant).commit, called by twopc.(*Participant).onCommit"], near: {broken: 37, of: 100, distinct: true}, original: found.yaml, hash: a6fb7e793e2cddef, build: merged.exe, plan: 17ec50a44f679821}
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
