package compose

import (
	"encoding/binary"
	"fmt"
	"net/netip"
	"slices"
	"strings"

	"golang.org/x/net/dns/dnsmessage"

	"distsim/internal/guests/container"
)

// A nameServer is Docker's embedded one, as one node sees it. Docker forwards the names that it does not know, and
// here they do not exist.
type nameServer struct {
	nodes []node
	self  *node
}

// timeToLive is that of Docker's records, in seconds.
const timeToLive = 600

// Files implements container.NameServer. The service's own configs come first.
func (s nameServer) Files(own uint32) map[string]string {
	hosts := slices.Concat([]string{"127.0.0.1 localhost"}, s.self.service.Hosts, []string{fmt.Sprint(netip.AddrFrom4(octets(own)), " ", s.self.hostname())})
	files := map[string]string{
		hostsFile:            strings.Join(hosts, "\n") + "\n",
		"/etc/resolv.conf":   "nameserver 127.0.0.11\noptions ndots:0\n",
		"/etc/nsswitch.conf": "hosts: files dns\n",
	}
	for name := range s.self.service.Files {
		delete(files, name)
	}
	return files
}

func octets(ip uint32) (b [4]byte) {
	binary.BigEndian.PutUint32(b[:], ip)
	return b
}

// Answer implements container.NameServer.
func (s nameServer) Answer(query []byte, locate container.Locator, turn func(string) int) (a container.Answer) {
	var parser dnsmessage.Parser
	header, err := parser.Start(query)
	if err != nil || header.Response {
		return a
	}
	question, err := parser.Question()
	if err != nil {
		return a
	}
	name := strings.TrimSuffix(question.Name.String(), ".")
	records, known := s.addresses(name, locate)
	exists := len(records) > 0
	switch question.Type {
	case dnsmessage.TypeA:
		a = container.Answer{Name: name, Addresses: len(records), Known: known}
		if len(records) > 1 {
			first := turn(name) % len(records)
			records = slices.Concat(records[first:], records[:first])
		}
	case dnsmessage.TypePTR:
		records = s.pointers(strings.ToLower(name), locate)
		exists = len(records) > 0
	default:
		records = nil
	}
	a.Reply = reply(header, question, records, exists)
	return a
}

// addresses has a record for each container with a name that is not stopped, and reports whether any has that name.
func (s nameServer) addresses(name string, locate container.Locator) (records []dnsmessage.ResourceBody, known bool) {
	for _, n := range s.nodes {
		if n.id == 0 || !slices.ContainsFunc(n.allNames(), func(own string) bool { return strings.EqualFold(strings.TrimSuffix(own, "."), name) }) {
			continue
		}
		known = true
		if ip, stopped := locate(uint32(n.id)); !stopped {
			records = append(records, &dnsmessage.AResource{A: octets(ip)})
		}
	}
	return records, known
}

// pointers has the host name for a name such as 1.0.0.10.in-addr.arpa.
func (s nameServer) pointers(name string, locate container.Locator) []dnsmessage.ResourceBody {
	for _, n := range s.nodes {
		if n.id == 0 {
			continue
		}
		ip, stopped := locate(uint32(n.id))
		b := octets(ip)
		host, err := dnsmessage.NewName(strings.TrimSuffix(n.hostname(), ".") + ".")
		if err == nil && !stopped && name == fmt.Sprintf("%d.%d.%d.%d.in-addr.arpa", b[3], b[2], b[1], b[0]) {
			return []dnsmessage.ResourceBody{&dnsmessage.PTRResource{PTR: host}}
		}
	}
	return nil
}

// reply has as many records as can be encoded in a datagram that every resolver takes, since the server has no TCP port.
func reply(query dnsmessage.Header, question dnsmessage.Question, records []dnsmessage.ResourceBody, exists bool) []byte {
	const longest = 512
	m := dnsmessage.Message{
		Header:    dnsmessage.Header{ID: query.ID, Response: true, RecursionDesired: query.RecursionDesired, RecursionAvailable: true},
		Questions: []dnsmessage.Question{question},
	}
	if !exists {
		m.RCode = dnsmessage.RCodeNameError
	}
	for _, body := range records {
		header := dnsmessage.ResourceHeader{Name: question.Name, Class: dnsmessage.ClassINET, TTL: timeToLive}
		m.Answers = append(m.Answers, dnsmessage.Resource{Header: header, Body: body})
	}
	for {
		packed, err := m.Pack()
		if len(m.Answers) == 0 || err == nil && len(packed) <= longest {
			return packed
		}
		m.Answers = m.Answers[:len(m.Answers)-1]
	}
}
