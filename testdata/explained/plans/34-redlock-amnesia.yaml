version: 1
scenario: redlock
params: {nodes: 5, clients: 2, locks: 1, ops: 30, ttl: 1s, restart: 1.1s, drift: 5000, extensions: 1}
seed: 443
calm: true
faults:
  - isolate: {target: [n3, n5], clients: true} # before step 1
    at: 0s
    for: 830ms
  - crash: {target: n4} # step 22
    at: 210.229185ms
    for: 76.8ms
workload:
  - {op: c2#1, acquire: {lock: l1, wait: 5s}, at: 0s}
  - {op: c1#3, acquire: {lock: l1, wait: 5s}, at: 140ms}
  - {op: c2#2, release: {lock: l1}, at: 240ms}
  - {op: c2#3, acquire: {lock: l1, wait: 5s}, at: 280ms}
expect: {verdict: violated, properties: {lock.one-holder: violated, linearizable: violated}, causes: ["lock.one-holder: … enters the critical section of … while … is in it", "linearizable: two holders"], near: {broken: 34, of: 100, distinct: true}, seeds: {broken: 3, of: 3, distinct: true, failed: [1, 2, 3], params: {nodes: 5, clients: 3, locks: 1, ops: 30, ttl: 1s, restart: 1.1s, drift: 5000, extensions: 1}}, tested: [checker, property, witness, restart, "operation acquire", "operation release"], original: found.yaml, hash: f09c4f86dd2f6466, build: merged.exe, plan: 4de6e48279e3aae0, seal: 92bbbc62}
