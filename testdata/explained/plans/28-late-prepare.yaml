version: 1
scenario: twopc
params: {participants: 2, clients: 1, accounts: 6, ops: 80, audits: 2, width: 5, decisions: backup, peers: true, batch: 1, snapshots: 0}
seed: 4
semantics: 5
min_chaos: 1.223036365s
calm: true
faults:
  - pause: {target: n2} # only keeps the node idle
    at: 100ms
    for: 816.018181ms
  - pause: {target: n3} # only keeps the node idle
    at: 100ms
    for: 817.018181ms
  - pause: {target: n4} # before step 1
    at: 100ms
    for: 821.530304ms
  - pause: {target: n1} # before step 1
    at: 100ms
    for: 899.276986ms
  - pause: {target: n2} # only keeps the node idle
    at: 1.016018181s
    for: 207.018184ms
  - pause: {target: n3} # after step 21
    at: 1.017018181s
    for: 205.514143ms
  - pause: {target: n1} # only keeps the node idle
    at: 1.099276986s
    for: 123.759379ms
overrides:
  - sync: {node: n4, file: log, k: 1} # in step 6
    latency: 500µs
  - sync: {node: n4, file: directory, k: 1} # in step 6
    latency: 500µs
  - sync: {node: n2, file: log, k: 1} # in step 11
    latency: 500µs
  - sync: {node: n2, file: directory, k: 1} # in step 11
    latency: 500µs
  - sync: {node: n1, file: log, k: 1} # in step 17
    latency: 500µs
  - sync: {node: n1, file: directory, k: 1} # in step 17
    latency: 500µs
  - message: {from: n2, to: n1, type: twopc.Claim, k: 1} # sent in step 2
    lost: true
  - message: {from: n4, to: n2, type: twopc.Granted, k: 1} # step 11; sent in step 6
    latency: 74.742636ms
  - message: {from: c1, to: n1, type: twopc.Begin, k: 1} # step 19; sent in step 10
    latency: 43.28102ms
  - message: {from: n2, to: n1, type: twopc.Beat, k: 1} # step 15; sent in step 11
    latency: 1.002027ms
  - message: {from: n1, to: n2, type: twopc.Claim, k: 1} # sent in step 14
    lost: true
  - message: {from: n1, to: n3, type: twopc.Claim, k: 1} # sent in step 14
    lost: true
  - message: {from: n1, to: n4, type: twopc.Claim, k: 1} # sent in step 14
    lost: true
  - message: {from: n1, to: n2, type: twopc.Join, k: 1} # step 16; sent in step 15
    latency: 1.002019ms
  - message: {from: n2, to: n1, type: twopc.Decisions, k: 1} # step 17; sent in step 16
    latency: 1.00202ms
  - message: {from: n1, to: n2, type: twopc.Replicated, k: 1} # sent in step 17
    lost: true
  - message: {from: n1, to: c1, type: twopc.Outcome, k: 1} # step 20; sent in step 19
    latency: 1.00202ms
  - message: {from: c1, to: n2, type: twopc.Begin, k: 1} # step 21; sent in step 20
    latency: 11.733121ms
  - message: {from: n2, to: n3, type: twopc.Prepare, k: 1} # step 29; sent in step 21
    latency: 207.020203ms
  - message: {from: n4, to: n3, type: twopc.Inquiry, k: 1} # step 28; sent in step 26
    latency: 1.002021ms
workload:
  - {op: c1#1, audit: [a1, a2, a3, a4, a5, a6], at: 960ms}
expect: {verdict: violated, properties: {twopc.no-reversal: violated, progress: unknown, twopc.agreement: violated, panic: violated}, causes: ["twopc.no-reversal: … had aborted …, but has changed it to prepared", "twopc.agreement: … commits …, which … has aborted", "panic: twopc: … is told to commit …, which it has not voted for, in twopc.(*Participant).commit, called by twopc.(*Participant).onCommit"], near: {broken: 37, of: 100, distinct: true}, original: found.yaml, hash: ccce38f338edc1c2, build: merged.exe, plan: 33addf9722db751b}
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
