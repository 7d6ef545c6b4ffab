version: 1
scenario: es
params: {nodes: 1, clients: 3, streams: 3, ops: 150, snapshots: 0}
seed: 1
calm: true
faults: []
workload: {c1: 0, c2: 2, c3: 2}
expect: {verdict: violated, properties: {no-lost-update: violated}, near: {broken: 24, of: 100, distinct: true}, original: found.yaml, hash: 1fd5de6aac702c1d, build: merged.exe, plan: 4e0b0954715e834d}
