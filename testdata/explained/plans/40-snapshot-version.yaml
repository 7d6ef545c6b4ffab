version: 1
scenario: es-snapshot
params: {nodes: 1, snapshots: 0, clients: 1, every: 1, crashes: 4, accounts: 1}
seed: 86288
calm: true
faults:
  - crash: {target: c1, model: keep-all}
    at: 300ms
    for: 100µs
workload: {c1: 9, c2: 8}
expect: {verdict: violated, properties: {same-as-replay: violated}, near: {broken: 19, of: 100, distinct: true}, original: found.yaml, hash: df17d44a10bf9633, build: merged.exe, plan: 2e1d45b36733ae0a}
