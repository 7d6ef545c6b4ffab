version: 1
scenario: split-brain
params: {nodes: 5, clients: 4, keys: 4, ops: 200, partition: 2s}
seed: 1
semantics: 8
faults:
  - partition: {groups: [[n1, n2, c1, c2], [n3, n4, n5, c3, c4]]}
    at: 500ms
    for: 2s
workload: drawn
expect: {verdict: violated, properties: {linearizable: violated, one-primary: violated, acknowledged-writes-kept: violated}, hash: 93c5eb2a70a50848, build: sha256-045a1c493c4efb97647f3e4122e88ebc, plan: 9d6ea2eefac5fea6}
