version: 1
scenario: pebble
params: {release: v1.1.5, batches: 150, memtable: 32, format: default, disk: ordered, early-checkpoint: false, sync: true}
seed: 10
calm: true
faults:
  - crash: {target: n1}
    at: 20ms
    for: 100µs
workload: drawn
expect: {verdict: violated, properties: {durable: violated}, near: {broken: 20, of: 22, distinct: true}, hash: 36cf5c99c2fbb7cd, build: sha256-8da058b5eeef9b74db44fc3a4d257afe+guests-0daaaaf0bcd81aec, plan: 958c6f1a136a7d08}
