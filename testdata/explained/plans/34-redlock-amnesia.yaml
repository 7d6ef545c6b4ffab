version: 1
scenario: redlock
params: {nodes: 3, clients: 2, locks: 1, ops: 3, ttl: 1s, restart: 1.1s, drift: 3, extensions: 1}
seed: 16
semantics: 6
min_chaos: 50.000001ms
calm: true
faults:
  - crash: {target: n1} # step 4
    at: 5.500003ms
    for: 1ns
overrides:
  - message: {from: c1, to: n3, type: redlock.Set, k: 1} # sent at the start
    lost: true
  - message: {from: c2, to: n1, type: redlock.Set, k: 1} # step 6; sent at the start
    latency: 5.500005ms
  - message: {from: c2, to: n2, type: redlock.Set, k: 1} # sent at the start
    lost: true
workload:
  - {op: c1#1, acquire: {lock: l1, wait: 5s}, at: 0s}
  - {op: c2#1, acquire: {lock: l1, wait: 5s}, at: 0s}
expect: {verdict: violated, properties: {lock.one-holder: violated, linearizable: violated}, causes: ["lock.one-holder: … enters the critical section of … while … is in it", "linearizable: two holders"], near: {broken: 96, of: 100, distinct: true}, original: found.yaml, hash: 7854bc0c6dde6ba2, build: merged.exe, plan: a6299ba4804fa29e}
unpinned: # another run with this failure, for regression tests and simctl fixed
  params: {nodes: 3, clients: 2, locks: 1, ops: 3, ttl: 1s, restart: 1.1s, drift: 3, extensions: 1}
  seed: 16
  calm: true
  faults:
    - crash: {target: n3}
      at: 100ms
      for: 100µs
    - crash: {target: n1}
      at: 100ms
      for: 100µs
  workload:
    - {op: c1#1, acquire: {lock: l1, wait: 5s}, at: 0s}
    - {op: c2#1, acquire: {lock: l1, wait: 5s}, at: 0s}
