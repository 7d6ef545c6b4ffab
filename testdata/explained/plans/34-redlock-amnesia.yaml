version: 1
scenario: redlock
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
expect: {verdict: violated, properties: {lock.one-holder: violated, linearizable: violated}, near: {broken: 96, of: 100, distinct: true}, original: found.yaml, hash: 37525ed183ad1200, build: merged.exe, plan: 46f7ac3893477361}
