version: 1
scenario: 3pc
params: {participants: 3, clients: 4, accounts: 6, ops: 80, audits: 2}
seed: 1
semantics: 6
min_chaos: 273.594225ms
calm: true
faults:
  - crash: {target: n1, before_effect: 2} # step 7
    after: {message: {from: n3, to: n1, type: threepc.Vote, k: 1}}
    for: 225ms
overrides:
  - draw: {node: c4, kind: from, op: 1, k: 1} # in step 1
    value: 2
  - message: {from: n1, to: n3, type: threepc.CanCommit, k: 1} # step 4; sent in step 2
    latency: 5.000001ms
workload: {c1: 0, c2: 0, c3: 0, c4: 1} # each of these clients is ended after so many operations
expect: {verdict: violated, properties: {threepc.agreement: violated, money-conserved: violated}, causes: ["threepc.agreement: … aborts …, which … has committed", "money-conserved: at the end the accounts hold a total of … instead of …"], near: {broken: 1, of: 100, distinct: true}, futures: {broken: 8, of: 3000, distinct: true}, original: found.yaml, hash: 3e787f431f0c5eba, build: merged.exe, plan: 1489f6cb576b9334}
unpinned: # another run with this failure, for regression tests and simctl fixed
  params: {participants: 3, clients: 4, accounts: 6, ops: 80, audits: 2}
  seed: 1
  faults:
    - crash: {target: n1, before_effect: 2}
      after: {message: {from: n2, to: n1, type: threepc.Vote, k: 9}}
  workload:
    - {op: c4#1, transfer: {a4: -44, a3: 44}, at: 0s}
    - {op: c3#1, transfer: {a1: -28, a5: 28}, at: 0s}
    - {op: c1#2, transfer: {a2: -55, a4: 55}, at: 20ms}
    - {op: c3#2, transfer: {a5: -50, a1: 50}, at: 40ms}
    - {op: c1#4, audit: [a1, a2, a3, a4, a5, a6], at: 70ms}
    - {op: c3#3, transfer: {a1: -19, a5: 19}, at: 80ms}
    - {op: c2#4, transfer: {a2: -9, a1: 9}, at: 80ms}
