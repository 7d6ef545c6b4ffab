package container

// A NameServer answers the DNS queries of one node.
type NameServer interface {
	// Answer takes a query as it is sent over UDP. The turn of a name chooses which of its addresses comes first.
	Answer(query []byte, locate Locator, turn func(name string) int) Answer

	// Files has /etc/hosts and the settings of the resolver, by path, for a node with an address.
	Files(own uint32) map[string]string
}

// A Locator returns the IPv4 address that a node has now, and whether its container is stopped.
type Locator func(node uint32) (ip uint32, stopped bool)

// An Answer is the result of a query.
type Answer struct {
	Reply []byte // nil: the query is malformed

	// Of a query for the IPv4 addresses of a name.
	Name      string
	Addresses int
	Known     bool // a service has the name
}

// A Port of localhost leads to a server.
type Port struct {
	UDP               bool
	Published, Target uint16
	Node              uint32
}
