version: 1
scenario: es-projection
params: {nodes: 1, clients: 1, streams: 3, ops: 150, snapshots: 0, crashes: 4}
seed: 3
calm: true
faults:
  - crash: {target: c2}
    at: 210ms
    for: 100µs
workload:
  - {op: c1#1, append: {stream: s2, expect: none}, at: 140ms}
expect: {verdict: violated, properties: {exactly-once: violated}, near: {broken: 19, of: 100, distinct: true}, original: found.yaml, hash: 22756c80d4aeb215, build: merged.exe, plan: a754f57735e7d0d8}
