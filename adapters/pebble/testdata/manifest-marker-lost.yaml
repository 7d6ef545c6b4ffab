version: 1
scenario: pebble
params: {release: v2.1.7, batches: 30, memtable: 16, format: newest, disk: posix, early-checkpoint: false, sync: true}
seed: 4
calm: true
faults:
  - crash: {target: n1, model: keep-subset}
    at: 94.9402ms
    for: 1ms
workload: drawn
expect: {verdict: violated, properties: {"always: a database holds a prefix of whole batches": violated}, hash: 6028b25d166cb5c4, build: sha256-8da058b5eeef9b74db44fc3a4d257afe+guests-b93beee1796c144a, plan: fc41c222b5e54447}
