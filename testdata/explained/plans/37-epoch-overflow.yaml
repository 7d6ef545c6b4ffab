version: 1
scenario: snowflake-epoch
params: {nodes: 1, clients: 1, ops: 480, batch: 500, policy: wait, patience: 2s, left: 1.5s}
seed: 1
semantics: 6
min_chaos: 1.005500001s
calm: true
faults:
  - pause: {target: n1} # after step 1
    at: 500ms
    for: 500.000001ms
workload:
  - {op: c1#1, next_id: {count: 500}, at: 1s}
expect: {verdict: violated, properties: {snowflake.saved-before-said: violated}, causes: ["snowflake.saved-before-said: … issues an id beyond its persisted high-water mark"], near: {broken: 75, of: 100, distinct: true}, original: found.yaml, hash: 2af94c6c59bb7994, build: merged.exe, plan: 29a22ee4cef2405b}
unpinned: # another run with this failure, for regression tests and simctl fixed
  params: {nodes: 1, clients: 1, ops: 480, batch: 500, policy: wait, patience: 2s, left: 1.5s}
  seed: 1
  calm: true
  faults: []
  workload:
    - {op: c1#1, next_id: {count: 500}, at: 1s}
