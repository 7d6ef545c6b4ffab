// Package display has the data that the player of the HTML report draws beside a trace: timers, and what
// nodes declare through sim.Display.
package display

// Kind says what an Item is. internal/report/page/src/player/states.ts has the same numbers.
type Kind uint8

// The kinds, with the meanings of an Item's fields.
const (
	Timer       Kind = iota + 1 // Name: its type; Index: among those of the type; N: its deadline on the monotonic clock
	Log                         // Name: the part; N: the commit index; M: the last index
	Entry                       // Name: the part; Index: in the log; N: its term; Text: its command
	Lease                       // Name: the lock; Index: the holder; N: its end on the monotonic clock; Text: the token
	WallLease                   // likewise, on the wall clock
	Value                       // Name and Text
	Transaction                 // Name: its ID; Text: the vote, a tab and the decision; N: 1 if the node is blocked
	Unsynced                    // Text: the files with changes that a power loss may erase; "": none
)

// Key identifies an Item among those of a node.
type Key struct {
	Kind  Kind
	Name  string
	Index int64
}

// Item is one thing that a node shows.
type Item struct {
	Key
	N, M    int64
	Text    string
	Removed bool // only in Changes
}

// Changes has the items that steps have added, changed or removed, by the record that begins the step.
// A boot starts without items.
type Changes map[uint64][]Item

// Diff lists the changes between two states of a node. Of items with one key, the last counts.
func Diff(before, now []Item) []Item {
	old, current := byKey(before), byKey(now)
	var changes []Item
	for _, x := range before {
		if _, kept := current[x.Key]; !kept {
			changes = append(changes, Item{Key: x.Key, Removed: true})
		}
	}
	for _, x := range now {
		if x == current[x.Key] && x != old[x.Key] {
			changes = append(changes, x)
		}
	}
	return changes
}

func byKey(items []Item) map[Key]Item {
	m := make(map[Key]Item, len(items))
	for _, x := range items {
		m[x.Key] = x
	}
	return m
}
