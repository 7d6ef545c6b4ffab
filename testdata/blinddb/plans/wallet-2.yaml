version: 1
scenario: go-test/example.com/blinddb/wallet.TestWallet
params: {latency: "300µs", timeout: 1s, fault_phase: 15s, recovery_phase: 1m10s, long_fault: 1m0s}
seed: 1
faults:
  - stall: {target: [n1, n2, n3], lines: ["bgreader.(*BGReader).Read+1 at github.com/jackc/pgx/v5@v5.13.0/pgconn/internal/bgreader/bgreader.go:104", "bug.init+5 at example.com/blinddb/internal/bug/bug.go:6", "ctxwatch.(*ContextWatcher).Unwatch+5 at github.com/jackc/pgx/v5@v5.13.0/pgconn/ctxwatch/context_watcher.go:56", "ctxwatch.(*ContextWatcher).Unwatch+6 at github.com/jackc/pgx/v5@v5.13.0/pgconn/ctxwatch/context_watcher.go:57", "ctxwatch.(*ContextWatcher).Watch+1 at github.com/jackc/pgx/v5@v5.13.0/pgconn/ctxwatch/context_watcher.go:33", "iobufpool.Get+7 at github.com/jackc/pgx/v5@v5.13.0/internal/iobufpool/iobufpool.go:36", "main.(*server).book+18 at example.com/blinddb/wallet/main.go:125", "main.(*server).issueReceipts+1 at example.com/blinddb/wallet/main.go:164", "main.(*server).runReceipts+1 at example.com/blinddb/wallet/main.go:156", "main.(*server).runReceipts+3 at example.com/blinddb/wallet/main.go:158", "main.main+16 at example.com/blinddb/wallet/main.go:65", "main.main.Handle[...].func1+1 at example.com/blinddb/internal/web/web.go:19", "main.main.Handle[...].func1+12 at example.com/blinddb/internal/web/web.go:30", "main.main.Handle[...].func1+5 at example.com/blinddb/internal/web/web.go:23", "pgconn.(*PgConn).CancelRequest+15 at github.com/jackc/pgx/v5@v5.13.0/pgconn/pgconn.go:1177", "pgconn.(*PgConn).CancelRequest+63 at github.com/jackc/pgx/v5@v5.13.0/pgconn/pgconn.go:1225", "pgconn.(*PgConn).Prepare+8 at github.com/jackc/pgx/v5@v5.13.0/pgconn/pgconn.go:1031", "pgconn.(*PgConn).asyncClose.func1+27 at github.com/jackc/pgx/v5@v5.13.0/pgconn/pgconn.go:866", "pgconn.(*PgConn).asyncClose.func1+6 at github.com/jackc/pgx/v5@v5.13.0/pgconn/pgconn.go:845", "pgconn.(*PgConn).asyncClose.func1.deferwrap2+0 at github.com/jackc/pgx/v5@v5.13.0/pgconn/pgconn.go:841", "pgconn.connectPreferred+11 at github.com/jackc/pgx/v5@v5.13.0/pgconn/pgconn.go:266", "pgconn.defaultSettings+15 at github.com/jackc/pgx/v5@v5.13.0/pgconn/defaults.go:46", "pgconn.normalizeTimeoutError+3 at github.com/jackc/pgx/v5@v5.13.0/pgconn/errors.go:167", "pgconn.parseEnvSettings+32 at github.com/jackc/pgx/v5@v5.13.0/pgconn/config.go:771", "pgproto3.(*Frontend).Flush+11 at github.com/jackc/pgx/v5@v5.13.0/pgproto3/frontend.go:111", "pgxpool.(*Pool).backgroundHealthCheck+1 at github.com/jackc/pgx/v5@v5.13.0/pgxpool/pool.go:520", "pgxpool.(*Pool).backgroundHealthCheck+4 at github.com/jackc/pgx/v5@v5.13.0/pgxpool/pool.go:523", "pgxpool.(*Pool).triggerHealthCheck+3 at github.com/jackc/pgx/v5@v5.13.0/pgxpool/pool.go:500", "pgxpool.(*Pool).triggerHealthCheck.func1+1 at github.com/jackc/pgx/v5@v5.13.0/pgxpool/pool.go:507", "pgxpool.NewWithConfig.func4+1 at github.com/jackc/pgx/v5@v5.13.0/pgxpool/pool.go:328", "pgxpool.NewWithConfig.func4+9 at github.com/jackc/pgx/v5@v5.13.0/pgxpool/pool.go:336", "postgres:accept", "postgres:ftruncate", "postgres:kill", "postgres:openat", "postgres:read", "postgres:recvfrom", "postgres:sendto", "postgres:unlink", "v2.(*Pool[...]).AcquireAllIdle+1 at github.com/jackc/puddle/v2@v2.2.3/pool.go:573", "v2.(*Pool[...]).acquire+47 at github.com/jackc/puddle/v2@v2.2.3/pool.go:402", "v2.(*Pool[...]).initResourceValue.func1+25 at github.com/jackc/puddle/v2@v2.2.3/pool.go:447", "v2.(*Pool[...]).initResourceValue.func1+4 at github.com/jackc/puddle/v2@v2.2.3/pool.go:426", "v2.(*valueCancelCtx).Done+0 at github.com/jackc/puddle/v2@v2.2.3/context.go:15"]}
    at: 0s
  - stall: {target: n1, lines: ["postgres:sendto", "postgres:write"], by: 300µs}
    at: 0s
  - crash: {target: n1}
    at: 4.562ms
    moment: {synced: any}
    for: 3.62s
  - crash: {target: n1}
    at: 3.867888s
    for: 27.2ms
  - crash: {target: n3}
    at: 4.189984s
    moment: {synced: any}
    for: 37.6ms
  - disk_stall: {target: n2}
    at: 4.254103s
    for: 318.692ms
  - crash: {target: n2, model: torn-tail}
    at: 4.572103s
    for: 1.38ms
  - crash: {target: n3}
    at: 4.860079s
    moment: {synced: any}
    for: 235ms
  - crash: {target: n3}
    at: 5.228115s
    for: 28.8ms
  - crash: {target: n1, model: keep-sectors}
    at: 5.272121s
    moment: {synced: any}
    for: 401ms
  - crash: {target: n1, model: keep-subset}
    at: 5.73044s
    for: 7.54ms
  - disk_stall: {target: n1}
    at: 6.000355s
    for: 1.600402s
  - crash: {target: n1, model: keep-prefix}
    at: 7.560355s
    for: 80.8ms
  - crash: {target: n1}
    at: 8.327557s
    moment: {synced: any}
    for: 1.13ms
  - crash: {target: n1, model: keep-subset}
    at: 8.34568s
    for: 79.1ms
workload: drawn
