version: 1
scenario: 3pc
params: {participants: 2, clients: 1, accounts: 2, ops: 2, audits: 2}
seed: 53
calm: true
faults:
  - crash: {target: n1, before_effect: 2} # step 6
    after: {message: {from: n3, to: n1, type: threepc.Vote, k: 1}}
workload:
  - {op: c1#1, transfer: {a1: -39, a2: 39}, at: 0s}
expect: {verdict: violated, properties: {threepc.agreement: violated, money-conserved: violated}, near: {broken: 45, of: 100, distinct: true}, seeds: {broken: 3, of: 42, distinct: true, failed: [1, 24, 42], params: {participants: 3, clients: 4, accounts: 6, ops: 80, audits: 2}}, tested: [checker, property, witness, "operation audit", "operation transfer"], original: found.yaml, hash: 98663c9e107912ab, build: merged.exe, plan: 7f7d8d2fbaba4808}
