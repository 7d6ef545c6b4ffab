version: 1
scenario: etcd
params: {release: v3.5.4, members: 1, operations: 99, maintain: false}
seed: 29557
calm: true
faults:
  - crash: {target: n1, model: keep-prefix}
    at: 875ms
    for: 1ms
workload: {c1: 17, c2: 14, c3: 0}
expect: {verdict: violated, properties: {linearizable: violated}, near: {broken: 1, of: 100, distinct: true}, hash: 5a6504e053392f96, build: sha256-fad3b60ee9c374345bd179fef50b1749+guests-6d95c5aa0a8a8ef5, plan: 1cc317a3fa08be0b}
