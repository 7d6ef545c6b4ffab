// Package recorded reads histories that other programs recorded: those of Jepsen, Elle, Knossos
// and Maelstrom, of Porcupine's tests, and JSON lines.
//
//	h, err := recorded.Read(file, recorded.Options{Name: "run.edn"})
//
//	results, err := h.Judge(0)
//
// [Checker] gives the same checkers by name to a simulated test whose clients append such lines to $SIM_HISTORY.
//
// Files are read as people save them: compressed by gzip, in UTF-8 or in UTF-16 with a byte order mark, with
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
//
// # Transactions
//
//   - A transaction needs no :f. Its response must repeat its steps, with the values that it read.
//   - A file may have only responses, as in Elle's examples. Then process order and real-time order are not checked, and
//     the verdict says so.
//   - Steps spelled :read and :write, as in Knossos, select multi-register, and so does --initial. Without --initial its
//     registers start as `nil`, unless no read returns `nil` and one returns a value that no write can explain yet. Then
//     they all start with that value, and the verdict names the assumption. --initial nil turns this off.
//
// # Logs
//
//   - An acknowledged message that no poll returned is unseen. That is a violation if its key has final polls: after the
//     last send, an `assign` with `:seek-to-beginning? true` and a successful poll. Otherwise the verdict counts it. Keys
//     are compared as text, so 1 and "1" are one key.
//   - A poll that is :ok without its messages may have returned any. Then unseen messages that were sent before it returned
//     are not judged, a message that later polls passed over makes the result inconclusive, and all other anomalies are
//     still violations. The verdict says so.
//   - Only simctl check takes Kafka's transactions. Their sends and polls are checked one by one, which finds aborted
//     reads. Cycles between transactions are not looked for.
//   - history.txt and jepsen.log lack :seek-to-beginning?. There every `assign` may seek, and no poll is final. Prefer
//     history.edn; but for Maelstrom's kafka workload check both, as that file may lack the last polls' messages.
//
// # Queues, dirty reads and monotonic keys
//
//   - Every acknowledged element of a `queue` must come out, and none that was never enqueued. They may come in any order,
//     and duplicates are only counted. An element is lost only if a drain succeeded after it was acknowledged; without one
//     the result is inconclusive. As in Jepsen, a dequeue that timed out excuses no loss.
//   - In dirty-rows, no read may have the value of a failed write. The model is inferred if integers are written and all
//     reads return equally many rows. Reads whose rows differ are only counted.
//   - In dirty-read, a `read` asks for one element and fails if it is absent. The strong reads must agree, and have every
//     element that was read or acknowledged. Without a strong read the result is inconclusive.
//   - In `monotonic`, the orders of each key's values and of real time must have no cycle. A key that does not exist yet
//     reads as -1 or `nil`.
//
// # Limits of a file
//
// A file is refused if an operation or a line has more than 1 MiB or 100 levels of nesting, or if the file has more than
// 5,000,000 operations, 512 MiB of values or 2 GiB of text. So is a gzip file that expands to more than 16 MiB and 100
// times its size: decompress it first. Under `ulimit -v` on Linux the limit is one operation for every 2 KiB, so 2,000,000
// at `ulimit -v 4000000`.
package recorded
