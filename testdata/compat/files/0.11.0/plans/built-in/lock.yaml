version: 1
scenario: lock
params: {clients: 4, locks: 2, ops: 80, ttl: 1s, bound: 50000, snapshots: 0, late: false}
seed: 1
faults:
  - clock_drift: {target: [n1, n2, n3], ppm: 45000}
    at: 0s
  - clock_drift: {target: [c1, c2, c3, c4], ppm: -45000}
    at: 0s
  - isolate: {target: leader, was: n1}
    at: 1.2342s
    for: 1.1728s
  - isolate: {target: leader, was: n2}
    at: 2.6716s
    for: 1.3625s
  - isolate: {target: leader, was: n1}
    at: 4.8021s
    for: 1.874s
workload: drawn
expect: {verdict: holds, hash: c82256f9abd91b1d, build: sha256-045a1c493c4efb97647f3e4122e88ebc, plan: 8b3e0ce0ac58310f}
