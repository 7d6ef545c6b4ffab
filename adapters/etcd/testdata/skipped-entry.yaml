version: 1
scenario: etcd
params: {release: v3.5.2, members: 3, operations: 100, maintain: false}
seed: 66
faults:
  - stall: {target: [n1, n2, n3], lines: [github.com/prometheus/client_golang@v1.11.0/prometheus/registry.go:280, google.golang.org/grpc@v1.38.0/grpclog/loggerv2.go:141, google.golang.org/grpc@v1.38.0/internal/envconfig/envconfig.go:37], by: 300µs}
    at: 0s
  - stall: {target: n2, lines: [go.etcd.io/etcd/server/v3@v3.5.2/auth/store.go:1008, go.etcd.io/etcd/server/v3@v3.5.2/etcdserver/api/rafthttp/stream.go:526, go.etcd.io/etcd/server/v3@v3.5.2/etcdserver/server.go:2622, go.etcd.io/etcd/server/v3@v3.5.2/etcdserver/v3_server.go:704, google.golang.org/protobuf@v1.26.0/reflect/protoregistry/registry.go:509], by: 2.5ms}
    at: 0s
  - crash: {target: n3, model: keep-prefix}
    at: 20.877ms
    for: 1µs
  - stall: {target: n3, lines: [github.com/gogo/protobuf@v1.3.2/proto/properties.go:389, github.com/gogo/protobuf@v1.3.2/proto/properties.go:396, github.com/prometheus/client_golang@v1.11.0/prometheus/vec.go:423, go.etcd.io/bbolt@v1.3.6/db.go:624, go.etcd.io/bbolt@v1.3.6/db.go:711, go.etcd.io/bbolt@v1.3.6/db.go:919, go.etcd.io/bbolt@v1.3.6/tx.go:305, go.etcd.io/etcd/raft/v3@v3.5.2/logger.go:46, go.etcd.io/etcd/raft/v3@v3.5.2/node.go:341, go.etcd.io/etcd/raft/v3@v3.5.2/storage.go:145, go.etcd.io/etcd/raft/v3@v3.5.2/storage.go:156, go.etcd.io/etcd/server/v3@v3.5.2/etcdserver/api/membership/cluster.go:137, go.etcd.io/etcd/server/v3@v3.5.2/etcdserver/api/membership/cluster.go:158, go.etcd.io/etcd/server/v3@v3.5.2/etcdserver/cluster_util.go:76, go.etcd.io/etcd/server/v3@v3.5.2/etcdserver/cluster_util.go:83, go.etcd.io/etcd/server/v3@v3.5.2/etcdserver/cluster_util.go:84, go.etcd.io/etcd/server/v3@v3.5.2/etcdserver/cluster_util.go:92, go.etcd.io/etcd/server/v3@v3.5.2/etcdserver/raft.go:441, go.etcd.io/etcd/server/v3@v3.5.2/etcdserver/server.go:312, go.etcd.io/etcd/server/v3@v3.5.2/mvcc/backend/backend.go:614, go.etcd.io/etcd/server/v3@v3.5.2/mvcc/backend/batch_tx.go:230, go.etcd.io/etcd/server/v3@v3.5.2/mvcc/backend/batch_tx.go:67, go.etcd.io/etcd/server/v3@v3.5.2/mvcc/backend/read_tx.go:127, go.etcd.io/etcd/server/v3@v3.5.2/wal/file_pipeline.go:97, go.uber.org/zap@v1.17.0/zapcore/write_syncer.go:65, google.golang.org/grpc@v1.38.0/grpclog/loggerv2.go:130, google.golang.org/grpc@v1.38.0/grpclog/loggerv2.go:141, google.golang.org/grpc@v1.38.0/internal/envconfig/envconfig.go:37, google.golang.org/protobuf@v1.26.0/internal/errors/errors.go:80, google.golang.org/protobuf@v1.26.0/internal/filedesc/desc_init.go:454, google.golang.org/protobuf@v1.26.0/reflect/protoregistry/registry.go:113, google.golang.org/protobuf@v1.26.0/reflect/protoregistry/registry.go:489, google.golang.org/protobuf@v1.26.0/reflect/protoregistry/registry.go:509], by: 20ms}
    at: 196.5ms
    for: 552.8ms
  - crash: {target: n2, model: torn-tail}
    at: 570.892ms
    for: 1µs
  - crash: {target: n3, model: keep-prefix}
    at: 570.894ms
    for: 1µs
  - isolate: {target: n1}
    at: 570.896ms
    for: 532.472ms
  - crash: {target: n1, model: keep-all}
    at: 1.103369s
    for: 1µs
  - crash: {target: n2, model: keep-all}
    at: 1.470924s
    for: 643.253ms
  - crash: {target: n3, model: keep-subset}
    at: 2.317414s
    for: 1µs
workload: {c1: 0, c2: 0, c3: 15}
expect: {verdict: violated, properties: {"always: revisions increase": violated}, near: {broken: 0, of: 100, distinct: true}, hash: 17fd2a3a25f04000, build: sha256-6e7653f75264f9e7bf947fe55887199f+guests-b0f978e83059c9ba, plan: a9d93d494d4d5033}
