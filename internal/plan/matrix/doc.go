// Package matrix lists the faults that a test with only a probe tries before any random ones.
//
// A seed of a real application takes many seconds, so random faults reach few of its requests: a budget of a hundred
// seconds may reset six of forty. The fault matrix makes such a test finite. Its rows are the requests and the servers of
// the baseline, its columns are kinds of faults, and each cell is one fault at one place. The first seeds of the test each
// run a batch of cells, one after the other in one world.
//
//	matrix.go   the cells
//	batches.go  their order, and the seed of each
//	report.go   their results
//	summary.go  those results as text
//
// docs/programs/guest-runs.md#rows-and-columns describes the columns.
//
// # Rows
//
// A request has a row if the servers send it in both halves of the baseline run. If servers repeat no request, the probe's
// requests are the rows.
//
//   - A COMMIT is named after the statement before it. A request that both a request handler and a worker send has two
//     rows.
//   - A request that first appears after a fault, such as one to a spare server, gets a reset and a lost reply, each right
//     after that fault. A seed adds at most four such requests.
//   - BEGIN, ROLLBACK, SAVEPOINT, RELEASE, Redis's MULTI and the preparation of a statement have no rows. Nor have requests
//     that a server sends only while it boots, or only for the first run of the probe.
//
// With --keep-going or known causes, the rest of a failed batch runs too. A cause that recurs in a batch is not confirmed
// again: its likeliest cell is listed as a suspect, and some following cells may be skipped.
//
// # Order and length
//
// The first seed has resets: at most 48, and for at most about 40 CPU-seconds. Then come an outage of the main back end, a
// power loss of all servers, and one restart in an outage. After that, requests and servers each get half of the work, in
// the order of [RequestColumns] and [ServerColumns].
//
// A delay lasts 35 s if idle time is cheap. In a restart in an outage the back ends are down for 70 s, for 15 s if the boot
// is expensive, or until the caller has reached a limit such as on-failure:5. Seeds 4 and 8 have first boots of their own.
//
// Within a batch, the fault of the next request begins as soon as one has struck. Unless the probe is cheap, no checks come
// between them, as lasting damage still shows at the end of the batch. A later fault can repair such damage, and so hide
// it. A request that the baseline has only after idle time, such as a new connection of a pool, gets that time first. A
// cell whose request does not come runs again in a new world. It has never struck only if no earlier fault can be the
// reason.
//
// # Why cells share a run
//
// A run for each cell of a fault matrix would pay for a start and for all checks each time. So only a failure gets runs of
// single cells. A batch is a seed, which lets parallel runs, shards, journals and simfleet divide a matrix without knowing
// of it. The price is that each batch confirms a shared defect for itself.
package matrix
