package story

import (
	"fmt"
	"strings"

	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// shortList is how many elements of a list a step of a story shows.
const shortList = 3

// TxnSteps returns the steps of an ops.Txn with what each read: "r x = [1 2]", "append y 3". Of a list
// with more than longestList elements it keeps the end. For any other operation it returns nil.
func TxnSteps(op history.Op, longestList int) (steps []string) {
	txn, _ := op.Input.(ops.Txn)
	result, _ := op.Output.(ops.TxnResult)
	reads := result.Reads
	for _, s := range txn.Steps {
		text := ops.Step{Kind: s.Kind, Key: abridged(s.Key), Value: abridged(s.Value)}.String()
		if s.Kind == ops.StepRead && op.Outcome == history.OK && len(reads) > 0 {
			text, reads = text+" = "+valueOf(reads[0], longestList), reads[1:]
		}
		steps = append(steps, printable(text))
	}
	return steps
}

// valueOf is what a read returned: 1, nil, [1 2] or [… 8 9].
func valueOf(r ops.TxnRead, longestList int) string {
	omitted := max(0, len(r.List)-max(longestList, 1))
	shown := ops.TxnRead{Key: "k", Value: abridged(r.Value)}
	for _, element := range r.List[omitted:] {
		shown.List = append(shown.List, abridged(element))
	}
	text := strings.TrimPrefix(shown.String(), "k=")
	if omitted > 0 {
		return strings.Replace(text, "[", "[… ", 1)
	}
	return text
}

// abridged leaves out the middle of a long key or value, as those often differ only at the end.
func abridged(word string) string {
	const head, tail = 13, 27
	if r := []rune(word); len(r) > head+1+tail {
		return string(r[:head]) + "…" + string(r[len(r)-tail:])
	}
	return word
}

// transaction tells an ops.Txn under the name that the edges of a cycle use; "" for any other operation.
func transaction(op history.Op) string {
	steps := TxnSteps(op, shortList)
	if steps == nil {
		return ""
	}
	end := map[history.Outcome]string{history.OK: "commits", history.Failed: "aborts", history.Unknown: unsettled(op)}[op.Outcome]
	return fmt.Sprintf("%v %s: %s", op.ID, end, strings.Join(steps, ", "))
}

func isTxn(op history.Op) bool {
	_, ok := op.Input.(ops.Txn)
	return ok
}
