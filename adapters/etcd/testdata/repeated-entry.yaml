version: 1
scenario: etcd
params: {release: v3.5.5, members: 3, operations: 99, maintain: true}
seed: 33911
calm: true
faults:
  - crash: {target: n1, model: keep-subset}
    at: 1.5s
    for: 190ms
  - crash: {target: n3, model: keep-subset}
    at: 2.56s
    for: 30ms
  - crash: {target: n2, model: torn-tail}
    at: 2.6s
    for: 100µs
workload: {c1: 0, c2: 9, c3: 14}
expect: {verdict: violated, properties: {"always: revisions increase": violated}, near: {broken: 0, of: 100, distinct: true}, hash: fecb073218c5da7b, build: sha256-fad3b60ee9c374345bd179fef50b1749+guests-d25660959ea4d05c, plan: 29decbdef49ae0a3}
