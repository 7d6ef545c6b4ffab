// Package kafka checks histories of append-only logs in Kafka's style, without a search. Inputs are ops.Kafka,
// and outputs ops.KafkaResult. Each message is sent to a key at most once.
//
// Offsets may have gaps, so an offset is known to exist only if a send or a poll returned it. A poll may return
// any number of messages, and need not return the latest.
//
// The anomalies are those of Jepsen's jepsen.tests.kafka, as Maelstrom's kafka workload uses it
// (https://github.com/jepsen-io/maelstrom). Transactions of several sends and polls are not supported.
//
// # What passes
//
// The checker is lenient in these points:
//
//   - A listing of committed offsets may be stale or leave a key out, since Maelstrom's documentation lets a consumer start lower. A server that
//     forgets commits passes.
//   - Polls without offsets are assumed to start at the beginning of a log, or where some recorded poll ended.
//   - Sends of different processes are not compared in real time.
package kafka
