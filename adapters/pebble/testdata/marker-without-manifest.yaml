version: 1
scenario: pebble
params: {release: v2.1.7, batches: 30, memtable: 16, format: newest, disk: posix, early-checkpoint: false, sync: true}
seed: 9
calm: true
faults:
  - crash: {target: n1, model: keep-subset}
    at: 63.83ms
    for: 1ms
workload: drawn
expect: {verdict: violated, properties: {"unreachable: Open fails": violated}, hash: 5581ee273dc12285, build: sha256-8da058b5eeef9b74db44fc3a4d257afe+guests-b93beee1796c144a, plan: 17ee1fd0033f7a08}
