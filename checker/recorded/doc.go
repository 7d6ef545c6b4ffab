// Package recorded reads histories that other programs recorded: those of Jepsen, Elle, Knossos
// and Maelstrom, of Porcupine's tests, and JSON lines.
//
//	h, err := recorded.Read(file, recorded.Options{Name: "run.edn"})
//
//	results, err := h.Judge(0)
//
// [Checker] gives the same checkers by name to a simulated test whose clients append such lines to $SIM_HISTORY.
//
// Files are read as people save them: compressed by gzip, with a byte-order mark, in UTF-16, with
// any line ends. A mistake is placed by line and column. Errors and the details of results are
// one line, with the file's control characters escaped.
//
// Contents: history.go Read and its options · judge.go verdicts · choose.go which model a file needs ·
// names.go the table of names · services.go the checkers of package service · simulated.go the operations of a run ·
// model.go, kv.go, simple.go, isolation.go, multiregister.go, replicated.go, kafka.go, queue.go, dirty.go,
// monotonic.go the models · direct.go what the last three share · fit.go files that fit no model ·
// txn.go the steps of transactions · call.go requests paired with responses · clock.go timestamps ·
// value.go typed values · words.go values in sentences · event.go, edn.go, json.go, log.go, plain.go, plainmap.go the
// formats · source.go characters and their places · limits.go · write.go a history of ours.
package recorded
