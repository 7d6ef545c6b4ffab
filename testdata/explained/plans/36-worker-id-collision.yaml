version: 1
scenario: snowflake
params: {nodes: 1, clients: 1, ops: 480, batch: 500, policy: wait, patience: 2s, workers: 2, ttl: 400ms}
seed: 1
semantics: 6
min_chaos: 5.500001ms
calm: true
faults: []
workload:
  - {op: c1#1, next_id: {count: 500}, at: 0s}
expect: {verdict: violated, properties: {snowflake.saved-before-said: violated}, causes: ["snowflake.saved-before-said: … issues ids beyond its worker's stored high-water mark"], near: {broken: 100, of: 100, distinct: true}, original: found.yaml, hash: 9121375de682c556, build: merged.exe, plan: b598f550049b6cc2}
unpinned: # another run with this failure, for regression tests and simctl fixed
  params: {nodes: 1, clients: 1, ops: 480, batch: 500, policy: wait, patience: 2s, workers: 2, ttl: 400ms}
  seed: 1
  calm: true
  faults: []
  workload:
    - {op: c1#1, next_id: {count: 500}, at: 0s}
