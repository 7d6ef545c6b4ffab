version: 1
scenario: snowflake-rollback
params: {nodes: 1, clients: 1, ops: 480, batch: 500, policy: wait, patience: 2s, back: 500ms}
seed: 1
semantics: 6
min_chaos: 16.500001ms
calm: true
faults:
  - clock_step: {target: n1, by: -15.625ms} # after step 2
    at: 5.500001ms
workload:
  - {op: c1#1, next_id: {count: 500}, at: 0s}
  - {op: c1#2, next_id: {count: 500}, at: 10ms}
expect: {verdict: violated, properties: {snowflake.increasing: violated, disjoint-id-ranges: violated}, causes: ["snowflake.increasing: … issues a smaller id than its previous one", "disjoint-id-ranges: overlapping id ranges"], near: {broken: 89, of: 100, distinct: true}, original: found.yaml, hash: 47b8d2f217a29aff, build: merged.exe, plan: 5b3282e5dd5182a5}
unpinned: # another run with this failure, for regression tests and simctl fixed
  params: {nodes: 1, clients: 1, ops: 480, batch: 500, policy: wait, patience: 2s, back: 500ms}
  seed: 1
  calm: true
  faults:
    - clock_step: {target: n1, by: -15.625ms}
      at: 10ms
  workload:
    - {op: c1#1, next_id: {count: 500}, at: 0s}
    - {op: c1#2, next_id: {count: 500}, at: 10ms}
