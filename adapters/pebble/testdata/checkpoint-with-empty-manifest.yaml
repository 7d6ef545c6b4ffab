version: 1
scenario: pebble
params: {release: v2.1.7, batches: 10, memtable: 128, format: newest, disk: ordered, early-checkpoint: true, sync: true}
seed: 3
calm: true
faults:
  - crash: {target: n1, model: keep-all}
    at: 2.5ms
    for: 1ms
workload: drawn
expect: {verdict: violated, properties: {"unreachable: Open of a checkpoint fails": violated}, hash: 41e9830a0575522b, build: sha256-8da058b5eeef9b74db44fc3a4d257afe+guests-b93beee1796c144a, plan: da54f71935876fd1}
