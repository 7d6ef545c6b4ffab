version: 1
scenario: etcd
params: {release: v3.5.2, members: 3, operations: 50, maintain: false}
seed: 99632
calm: true
faults:
  - stall: {target: n3, lines: [go.etcd.io/etcd/server/v3@v3.5.2/etcdserver/server.go:2622], by: 10ms, always: true}
    at: 0s
  - crash: {target: n2, model: keep-all}
    at: 951.5395ms
    for: 80.4ms
  - crash: {target: n3, model: keep-subset}
    at: 1.440203s
    for: 100µs
workload: {c1: 0, c2: 0, c3: 5}
expect: {verdict: violated, properties: {"always: revisions increase": violated}, near: {broken: 0, of: 100, distinct: true}, hash: 868f2df5a7806ec4, build: sha256-e0109394dc9505bed69a954bd9056826+guests-bf4e00685f8a70d6, plan: 7e434a8515b123af}
