version: 1
scenario: es
params: {nodes: 1, clients: 3, streams: 3, ops: 150, snapshots: 0}
seed: 155
calm: true
faults: []
workload: {c1: 0, c2: 2, c3: 2} # each of these clients is ended after so many operations
expect: {verdict: violated, properties: {no-lost-update: violated}, causes: ["no-lost-update: lost update"], near: {broken: 32, of: 100, distinct: true}, seeds: {broken: 3, of: 3, distinct: true, failed: [1, 2, 3], params: {nodes: 3, clients: 3, streams: 3, ops: 150, snapshots: 0}}, tested: [checker, property, witness, races, restart, "operation append", "operation read"], original: found.yaml, hash: 1a7d0aae27e7fcc4, build: merged.exe, plan: 5289fa1ec7a454bf, seal: 340d5bde}
