version: 1
scenario: 3pc
params: {participants: 3, clients: 3, accounts: 6, ops: 80, audits: 2}
seed: 512
calm: true
faults:
  - crash: {target: n1, before_effect: 2} # step 30
    after: {message: {from: n2, to: n1, type: threepc.Vote, k: 3}}
workload:
  - {op: c1#1, transfer: {a4: -44, a3: 44}, at: 0s}
  - {op: c2#1, transfer: {a1: -28, a5: 28}, at: 0s}
  - {op: c3#1, transfer: {a2: -55, a4: 55}, at: 0s}
expect: {verdict: violated, properties: {threepc.agreement: violated, money-conserved: violated}, causes: ["threepc.agreement: … aborts …, which … has committed", "money-conserved: at the end the accounts hold a total of … instead of …"], near: {broken: 100, of: 100, distinct: true}, seeds: {broken: 3, of: 42, distinct: true, failed: [1, 24, 42], params: {participants: 3, clients: 4, accounts: 6, ops: 80, audits: 2}}, tested: [checker, property, witness, "operation audit", "operation transfer"], original: found.yaml, hash: 111f8d6d8dbf323a, build: merged.exe, plan: 834c7fa7094e9f33, seal: cf899677}
