version: 1
scenario: 3pc
params: {participants: 3, clients: 4, accounts: 6, ops: 80, audits: 2}
seed: 1
semantics: 6
min_chaos: 256.599521ms
calm: true
faults:
  - crash: {target: n1, before_effect: 2} # step 7
    after: {message: {from: n3, to: n1, type: threepc.Vote, k: 1}}
    for: 225.000001ms
overrides:
  - draw: {node: c1, kind: to, op: 1, k: 1} # in step 1
    value: 2
workload: {c1: 1, c2: 0, c3: 0, c4: 0} # each of these clients is ended after so many operations
expect: {verdict: violated, properties: {threepc.agreement: violated, money-conserved: violated}, causes: ["threepc.agreement: … aborts …, which … has committed", "money-conserved: at the end the accounts hold a total of … instead of …"], near: {broken: 1, of: 100, distinct: true}, futures: {broken: 8, of: 3000, distinct: true}, original: found.yaml, hash: f098ede02ba39677, build: merged.exe, plan: 76bbe3661b723f56}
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
