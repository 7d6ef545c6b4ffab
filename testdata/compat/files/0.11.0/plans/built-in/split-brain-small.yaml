version: 1
scenario: split-brain
params: {nodes: 5, clients: 4, keys: 4, ops: 200, partition: 2s}
seed: 2
semantics: 8
calm: true
faults:
  - partition: {groups: [[n1, n2, c1, c2], [n3, n4, n5, c3, c4]]} # after step 120
    at: 250ms
    for: 330ms
workload:
  - {op: c1#19, put: {key: k1}, at: 420ms}
  - {op: c3#12, cas: {key: k1, expect: c3#11}, at: 460ms}
expect: {verdict: violated, properties: {linearizable: violated, one-primary: violated}, near: {broken: 54, of: 100, distinct: true}, tested: [checker, "operation cas", "operation put"], original: split-brain.yaml, hash: 0184e81ae864bb07, build: sha256-045a1c493c4efb97647f3e4122e88ebc, plan: 5bb4865c5305cf81}
