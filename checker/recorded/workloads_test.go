package recorded

import (
	"strings"
	"testing"
)

func TestSets(t *testing.T) {
	add := func(v string) string { return done("add", v, v) }
	read := func(v string) string { return done("read", "nil", v) }
	checkReadings(t, []reading{
		{"a final read", add("1") + add("2") + read("#{2 1}"), Options{}, "set holds: the final read, c0#3 read(),"},
		{"lost", add("1") + add(":b") + read("[1]"), Options{}, "set violated: lost write: the final read, c0#3 read(), lacks :b, although c0#2 add(:b)"},
		{"types", add(`"1"`) + read("[1]"), Options{Model: Set}, `set violated…lacks "1", although c0#1 add("1")`},
		{"nil is empty", add("1") + read("nil"), Options{}, "set violated: lost write"},
		{"twice", add("1") + read("[1 1]"), Options{}, "set violated: duplicate item"},
		{"never read", add("1") + add("2"), Options{}, "set unknown"},
		{"several reads", add("1") + read("[]") + read("[1]"), Options{}, "set-full holds…1 stale"},
		{"seen, then lost", edn("1 invoke add 1") + read("[1]") + read("[]"), Options{}, "set-full violated: lost write"},
		{"Maelstrom's broadcast", done("broadcast", "1", "1") + read("[1]"), Options{}, "set holds"},
		{"keys", add("[:a 1]") + add("[:b 2]") + done("read", "[:a nil]", "[:a #{1}]") + done("read", "[:b nil]", "[:b #{2}]"), Options{}, "set holds…1 other key passes too"},
		{"a key in a sentence", add(`["a" 1]`), Options{}, `set unknown…no read of "a" succeeded`},
		{"pairs", add("[0 1]") + add("[0 2]") + read("[[0 1] [0 2]]"), Options{}, "set holds"},
		{"a read without its key", add("[0 1]") + done("read", "[0 nil]", "[1]"), Options{}, "set violated…lacks [0 1]"},
		{"and the hint", add("[0 1]") + done("read", "[0 nil]", "[1]"), Options{}, "set violated…the response in line 4 is not [key elements]"},
		{"no collection", add("1") + read("1"), Options{Model: Set}, "refused: h:3:1: a read of a set wants its elements"},
		{"another element", done("add", "1", "2"), Options{}, "refused: h:1:1: this add has the value 1, but its response in line 2 has 2"},
	})
}

func TestCounters(t *testing.T) {
	add := func(v string) string { return done("add", v, v) }
	read := func(v string) string { return done("read", "nil", v) }
	final := func(v string) string { return strings.ReplaceAll(read(v), "}", ", :final? true}") }
	checkReadings(t, []reading{
		{"in bounds", add("5") + add("-2") + read("3"), Options{}, "counter holds"},
		{"too low", add("5") + read("4"), Options{}, "counter violated: counter too low: c0#2 read() returned 4"},
		{"never read", add("1") + add("1"), Options{}, "counter holds…nothing to check"},
		{"increments", done("inc", "nil", "1") + done("inc", "nil", "2") + read("2"), Options{}, "counter holds"},
		{"keys", add("[:a 1]") + add("[:b 2]") + done("read", "[:b nil]", "[:b 3]"), Options{}, "counter violated: counter too high: c0#3 read(:b)"},
		{"a stale read before the final one", add("1") + read("0") + final("1"), Options{}, "counter holds…only the reads marked :final? were checked"},
		{"a wrong final read", add("1") + read("1") + final("0"), Options{}, "counter violated"},
		{"a fraction", add("0.5") + read("1"), Options{}, "refused: h:1:1: a counter wants to add an integer of 64 bits, not 0.5"},
		{"no total", add("1") + read("nil"), Options{Model: Counter}, "refused: h:3:1: a read of a counter wants an integer"},
	})
}

func sent(offset, message string) string {
	return done("send", "[[:send :k "+message+"]]", "[[:send :k ["+offset+" "+message+"]]]")
}

func polled(pairs string) string { return done("poll", "[[:poll]]", "[[:poll {:k ["+pairs+"]}]]") }

func TestKafka(t *testing.T) {
	assign := done("assign", "[:k]", "[:k]")
	start := assign + sent("0", "1") + sent("1", `"2"`) + polled(`[0 1] [1 "2"]`)
	rewind := strings.ReplaceAll(assign, "}", ", :seek-to-beginning? true}")
	checkReadings(t, []reading{
		{"all polled", start, Options{}, "kafka holds: every acknowledged message was polled (2)"},
		{"types", start + sent("1", "2"), Options{}, `kafka violated…send(k,2) got offset 1, although c0#3 send(k,"2")`},
		{"a number", assign + sent("0", "1") + polled("[0 7]"), Options{}, "kafka violated…k@0=7"},
		{"going back", start + assign + polled("[0 1]"), Options{}, "kafka violated"},
		{"after a seek", start + rewind + polled("[0 1]"), Options{}, "kafka holds"},
		{"after a crash", start + edn("0 invoke crash nil", "0 info crash nil") + assign + polled("[0 1]"), Options{}, "kafka holds"},
		{"no offset", assign + sent("nil", "1") + polled("[5 1]"), Options{}, "kafka holds"},
		{"JSON has string keys", doneJSON("send", `,"value":[["send",9,1]]`, `,"value":[["send",9,[0,1]]]`) +
			doneJSON("poll", `,"value":[["poll"]]`, `,"value":[["poll",{"9":[[0,1]]}]]`), Options{}, "kafka holds: every acknowledged message was polled (1)"},
		{"sent twice", sent("0", "1") + sent("1", "1"), Options{}, "refused: h:3:1: 1 is sent to key :k twice, here and in line 1"},
		{"an empty commit", done("commit-offsets", "{}", "{}"), Options{}, "refused: h:1:1: commit_offsets names no key"},
		{"another message", done("send", "[[:send :k 1]]", "[[:send :k [0 2]]]"), Options{}, "refused: h:1:1: this send wants [[:send :k [offset 1]]], but line 2 has"},
		{"a negative offset", polled("[-1 1]"), Options{}, "refused: h:1:1: this poll wants an offset of 0 or more, but line 2 has -1"},
		{"another spelling", done("send", "1", "1"), Options{}, "refused: h:1:1: there is no model for the operation send without"},
	})
}

func TestKafkaFinalPolls(t *testing.T) {
	assign, bare := done("assign", "[:k]", "[:k]"), done("poll", "[[:poll]]", "[[:poll]]")
	rewind := strings.ReplaceAll(assign, "}", ", :seek-to-beginning? true}")
	start := assign + sent("0", "1") + sent("1", "2") + sent("2", "3") + polled("[0 1]")
	checkReadings(t, []reading{
		{"no final poll", start + rewind, Options{}, "kafka holds…did not reach 2 messages"},
		{"all seen", start + rewind + polled("[0 1] [1 2] [2 3]"), Options{}, "kafka holds: every acknowledged message was polled (3)"},
		{"unseen", start + rewind + polled("[0 1] [1 2]") + polled(""), Options{}, "kafka violated: unseen message: c0#4 send(k,3)"},
		{"a seek before the last send", rewind + polled("") + start, Options{}, "kafka holds"},
		{"a seek in another key", start + strings.ReplaceAll(rewind, ":k", ":l") + polled(""), Options{}, "kafka holds"},
		{"no messages", start + rewind + polled("[0 1]") + bare, Options{}, "kafka holds…the messages of the poll in line 16 were not recorded, so unseen messages that were sent before were not judged"},
		{"no messages, before the send", assign + bare + start + rewind + polled("[0 1] [1 2]"), Options{}, "kafka violated: unseen message"},
		{"it may have moved on", start + bare + polled("[2 3]") + rewind + polled("[0 1] [1 2]"), Options{}, "kafka holds"},
		{"it may have had the message", start + bare + polled("[2 3]"), Options{}, "kafka unknown: possibly a lost write"},
		{"another anomaly", start + polled("[2 3]") + bare, Options{}, "kafka violated: poll skip"},
	})
}

func TestKafkaTransactions(t *testing.T) {
	first := done("txn", "[[:send :k 1] [:send :k 2] [:poll]]", "[[:send :k [0 1]] [:send :k [1 2]] [:poll {}]]")
	checkReadings(t, []reading{
		{"committed", first + polled("[0 1] [1 2]"), Options{}, "kafka holds…cycles between transactions were not looked for"},
		{"aborted", first + ended("fail", "txn", "[[:send :k 3] [:poll]]") + polled("[0 1] [1 2] [2 3]"), Options{}, "kafka violated: aborted read"},
		{"in doubt", first + ended("info", "txn", "[[:send :k 3] [:poll]]") + polled("[0 1] [1 2] [2 3]"), Options{}, "kafka holds"},
		{"a skip between its polls", first + done("poll", "[[:poll] [:poll]]", "[[:poll {:k [[1 2]]}] [:poll {:k [[0 1]]}]]"), Options{}, "kafka violated: nonmonotonic poll"},
		{"a step is missing", done("txn", "[[:send :k 1] [:poll]]", "[[:send :k [0 1]]]"), Options{}, "refused: h:1:1: this txn wants a result for each of its steps"},
		{"sent twice", first + sent("2", "2"), Options{}, "refused: h:3:1: 2 is sent to key :k twice"},
	})
}
