version: 1
scenario: 3pc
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
expect: {verdict: violated, properties: {threepc.agreement: violated}, near: {broken: 1, of: 100, distinct: true}, futures: {broken: 8, of: 3000, distinct: true}, original: found.yaml, hash: 5916ec45f34b80ca, build: merged.exe, plan: 0d0ea5a28d0204af}
