version: 1
scenario: snowflake
params: {nodes: 1, clients: 1, ops: 480, batch: 500, policy: wait, patience: 2s, workers: 2, ttl: 400ms}
seed: 1
calm: true
faults: []
workload:
  - {op: c1#1, next_id: {count: 500}, at: 0s}
expect: {verdict: violated, properties: {snowflake.saved-before-said: violated}, causes: ["snowflake.saved-before-said: … issues ids beyond its worker's stored high-water mark"], near: {broken: 100, of: 100, distinct: true}, seeds: {broken: 3, of: 3, distinct: true, failed: [1, 2, 3], params: {nodes: 3, clients: 24, ops: 480, batch: 500, policy: wait, patience: 2s, workers: 2, ttl: 400ms}}, tested: [checker, "operation ids"], original: found.yaml, hash: 9121375de682c556, build: merged.exe, plan: 76cb909296931839, seal: 842dd6f3}
