version: 1
scenario: twopc
params: {participants: 4, clients: 1, accounts: 6, ops: 8, audits: 2, width: 5, decisions: backup, peers: true, batch: 1, snapshots: 0}
seed: 23
calm: true
faults:
  - partition: {groups: [[n1, n3], [n2, n4, n5, n6]]}
    at: 600ms
    for: 100ms
  - crash: {target: n6, model: keep-all}
    at: 700ms
    for: 100µs
workload:
  - {op: c1#1, transfer: {a1: -57, a3: 6, a4: 19, a2: 32}, at: 600ms}
expect: {verdict: violated, properties: {twopc.no-reversal: violated, progress: unknown, twopc.agreement: violated, panic: violated}, near: {broken: 32, of: 100, distinct: true}, original: found.yaml, hash: 6b40b8839fdaeac8, build: merged.exe, plan: 1bbb2596ae537f02}
