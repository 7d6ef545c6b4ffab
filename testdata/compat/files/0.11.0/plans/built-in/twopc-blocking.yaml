version: 1
scenario: twopc-blocking
params: {participants: 3, clients: 4, accounts: 6, ops: 160, audits: 2, width: 3, failure: crash, down: 8s, bound: 4s}
seed: 1
faults:
  - crash: {target: leader, was: n1}
    at: 1.5111s
    moment: {syncing: twopc.Commit}
    for: 8s
workload: drawn
expect: {verdict: violated, properties: {in-doubt-bounded: violated}, hash: 01e62e2fc0df952d, build: sha256-045a1c493c4efb97647f3e4122e88ebc, plan: f57fd9a4de9d22e7}
