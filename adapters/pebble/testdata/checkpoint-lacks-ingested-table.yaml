version: 1
scenario: pebble
params: {release: v2.1.4, batches: 150, memtable: 128, format: newest, disk: ordered, early-checkpoint: false, sync: true}
seed: 19
calm: true
faults: []
workload: drawn
expect: {verdict: violated, properties: {"unreachable: Open of a checkpoint fails": violated}, near: {broken: 10, of: 100, distinct: true}, hash: ecabf065a2e32843, build: sha256-8da058b5eeef9b74db44fc3a4d257afe+guests-680438e1c14e0216, plan: 289400db32507c20}
