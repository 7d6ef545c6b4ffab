package project

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"
	"go.yaml.in/yaml/v4"

	"distsim/internal/lazyregexp"
)

// mostPorts limits a range, for each port of which compose-go makes an entry.
const mostPorts = 32

var portRange = lazyregexp.New(`(\d+)-(\d+)`)

// resolvePorts is resolve for the key ports. It leaves out an entry that it cannot read, with a note: a test that calls
// its services by name needs none, and so need not set their variables.
func (s source) resolvePorts(n *yaml.Node) *yaml.Node {
	out := &yaml.Node{Kind: yaml.SequenceNode}
	if n.Tag == resetTag || n.Tag == overrideTag {
		out.Tag = n.Tag
	}
	if n.Kind != yaml.SequenceNode {
		return out
	}
	for _, item := range n.Content {
		at := place{s.file, item.Line}
		text, err := s.interpolate(shortPort(item), s.variables, at)
		if err == nil {
			err = s.checkPort(text)
		}
		if err != nil {
			s.notes = append(s.notes, fmt.Sprintf("%s: this port is not published on localhost: %v", at, err))
			continue
		}
		out.Content = append(out.Content, quoted(text))
	}
	return out
}

// shortPort writes an entry in the short syntax.
func shortPort(item *yaml.Node) string {
	if item.Kind != yaml.MappingNode {
		return item.Value
	}
	value := func(key string) string { return cmp.Or(child(item, key), &yaml.Node{}).Value }
	published := value("published")
	if value("host_ip") != "" {
		published = "[" + strings.Trim(value("host_ip"), "[]") + "]:" + published
	}
	return published + ":" + value("target") + "/" + cmp.Or(value("protocol"), "tcp")
}

func (s source) checkPort(text string) error {
	for _, ends := range portRange.FindAllStringSubmatch(text, -1) {
		if int(portNumber(ends[2]))-int(portNumber(ends[1])) >= mostPorts {
			return fmt.Errorf("a range can have at most %d ports", mostPorts)
		}
	}
	ports, err := types.ParsePortConfig(text)
	s.budget.values += len(ports)
	if len(ports) > 0 && !slices.Contains([]string{"", "0.0.0.0", "127.0.0.1", "::", "::1"}, ports[0].HostIP) {
		return fmt.Errorf("it is bound to %s", ports[0].HostIP)
	}
	return err
}

// portNumber is 0 for any other text.
func portNumber(text string) uint16 {
	n, _ := strconv.ParseUint(text, 10, 16)
	return uint16(n)
}

// readPorts leaves out those for which Docker would choose a port.
func (s *service) readPorts() {
	for _, p := range s.config.Ports {
		first, last, _ := strings.Cut(p.Published, "-")
		port := Port{First: portNumber(first), Last: portNumber(cmp.Or(last, first)), Target: uint16(p.Target), UDP: p.Protocol == "udp"}
		if port.First != 0 && p.Protocol != "sctp" {
			s.Since4.Ports = append(s.Since4.Ports, port)
		}
	}
}

var localPort = lazyregexp.New(`\b(?:localhost|127\.0\.0\.1):(\d+)`)

// noteLocalhost notes a probe or a client with an image that names a published port.
func (s *service) noteLocalhost() {
	if s.Container == nil || !s.isTest() {
		return
	}
	for _, named := range localPort.FindAllStringSubmatch(fmt.Sprint(s.Command, s.Env), mostShown) {
		for _, other := range s.active() {
			for _, p := range other.Since4.Ports {
				if other != s && !p.UDP && p.First == portNumber(named[1]) {
					s.note("image", "in a container, %s is the container itself; call %s:%d", named[0], other.Name, p.Target)
				}
			}
		}
	}
}
