version: 1
scenario: es-projection
params: {nodes: 1, clients: 1, streams: 3, ops: 150, snapshots: 0, crashes: 4}
seed: 3
calm: true
faults:
  - crash: {target: c2} # step 44
    at: 220ms
    for: 100µs
workload:
  - {op: c1#1, append: {stream: s2, expect: none}, at: 20ms}
expect: {verdict: violated, properties: {exactly-once: violated}, causes: ["exactly-once: event counted twice"], near: {broken: 23, of: 100, distinct: true}, seeds: {broken: 3, of: 5, distinct: true, failed: [3, 4, 5], params: {nodes: 3, clients: 3, streams: 3, ops: 150, snapshots: 0, crashes: 4}}, tested: [checker, property, witness, races, restart, "operation append", "operation read", "operation read_all"], original: found.yaml, hash: 2c33d45e37ea6551, build: merged.exe, plan: f8a5dce0c0323012, seal: e9dbbb90}
