//go:build unix

package fleet_test

import (
	"encoding/base64"
	"errors"
	"fmt"
	"io"
	"net"
	"strings"
	"testing"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
)

// twoFailures is a short hunt that stores two plans.
const twoFailures = "hunt dice --seeds 340-650 --keep-going --json -j 2"

// account is the configuration of an account with the user u and the password p.
func account(settings, user string) string {
	return fmt.Sprintf("accounts {A {users: [{user: u, password: p, %s}], %s}}", user, settings)
}

func login(url string) string { return strings.Replace(url, "//", "//u:p@", 1) }

func (h *harness) jetStream(url string, options ...nats.Option) jetstream.JetStream {
	conn, err := nats.Connect(url, options...)
	h.ok(err)
	h.Cleanup(conn.Close)
	js, err := jetstream.New(conn)
	h.ok(err)
	return js
}

func (h *harness) stream(js jetstream.JetStream, name string) *jetstream.StreamInfo {
	stream, err := js.Stream(h.ctx, name)
	h.ok(err)
	return stream.CachedInfo()
}

// findsTwoFailures runs that hunt, and returns its ID.
func (h *harness) findsTwoFailures(server string) string {
	h.Helper()
	p := h.start("simfleet %s --nats %s", twoFailures, server)
	if r := p.report(); r["ran"] != 311.0 || len(r["failures"].([]any)) != 2 {
		h.Errorf("got %v, want 311 runs and 2 failures", r)
	}
	return p.id()
}

func TestHuntStaysWithinLimits(t *testing.T) {
	t.Parallel()
	for name, tt := range map[string]struct {
		server, config string
		ackPending     int
	}{
		"ack limit of the server":  {"limits {max_ack_pending: 10000}", "", 10000},
		"ack limits of both":       {"limits {max_ack_pending: 5000}", account("jetstream {max_ack_pending: 1}", ""), 1},
		"one consumer":             {"", account("jetstream {max_consumers: 1}", ""), 1 << 16},
		"size, small account":      {"", account("jetstream {max_bytes_required: true, max_file: 2MB}", ""), 1 << 16},
		"size, small server":       {"max_file_store: 4MB", account("jetstream {max_bytes_required: true}", ""), 1 << 16},
		"size, small streams":      {"", account("jetstream {max_bytes_required: true, disk_max_stream_bytes: 500KB}", ""), 1 << 16},
		"cluster name, one server": {"", "cluster {name: solo}", 1 << 16},
		"documented permissions":   {"", account("jetstream: enabled", manualPermissions), 1 << 16},
	} {
		t.Run(name, func(t *testing.T) {
			h := newHarness(t)
			_, url := h.server("s", -1, tt.server, tt.config)
			url = login(url)
			id := h.findsTwoFailures(url)
			stream, err := h.jetStream(url).Stream(h.ctx, "SIMFLEET_WORK")
			h.ok(err)
			if got := (<-stream.ListConsumers(h.ctx).Info()).Config.MaxAckPending; got != tt.ackPending {
				t.Errorf("MaxAckPending is %d, want %d", got, tt.ackPending)
			}
			h.start("simfleet forget %s --nats %s", id, url).exits(0, "is forgotten")
		})
	}
}

// manualPermissions are those that docs/reference/fleet.md lists.
const manualPermissions = `permissions {
	publish: ["$JS.>", "$KV.SIMFLEET.>", "$O.SIMFLEET.>", "simfleet.>", "_INBOX.>"]
	subscribe: ["simfleet.>", "_INBOX.>"]}`

func TestHuntOnLeafNode(t *testing.T) {
	h := newHarness(t)
	hub, _ := h.server("hub", -1, "domain: hub", `leafnodes {listen: "127.0.0.1:-1"}`)
	_, url := h.server("edge", -1, "domain: edge", fmt.Sprintf(`leafnodes {remotes: [{url: "nats://%s"}]}`, hub.says(`leafnode connections on (\S+)\n`)))
	h.findsTwoFailures(url)
}

// A work stream that an operator has created is used as it is.
func TestConsumerLimitsOfStream(t *testing.T) {
	h := newHarness(t)
	_, url := h.server("s", -1, "", "")
	_, err := h.jetStream(url).CreateStream(h.ctx, jetstream.StreamConfig{Name: "SIMFLEET_WORK", Subjects: []string{"simfleet.work.*"},
		Retention: jetstream.WorkQueuePolicy, ConsumerLimits: jetstream.StreamConsumerLimits{MaxAckPending: 7, InactiveThreshold: limit}})
	h.ok(err)
	h.findsTwoFailures(url)
}

func TestPermanentErrorsAreNotRetried(t *testing.T) {
	t.Parallel()
	for want, config := range map[string]string{
		`maximum number of streams reached \(error 10027\).* raise the account's max_streams`: account("jetstream {max_streams: 2}", ""),
		`not enabled for account \(error 10039\); enable JetStream for the account`:           account("", ""),
		`Violation for Publish to "\$KV.SIMFLEET.version".*allow this user`:                   account("jetstream: enabled", `permissions {publish {deny: "$KV.>"}}`),
		`Violation for Subscription to "_INBOX.*allow this user`:                              account("jetstream: enabled", `permissions {subscribe {deny: "_INBOX.>"}}`),
		`storage is full.*give it more`:                                                       account("jetstream {max_file: 0}", ""),
	} {
		t.Run("", func(t *testing.T) {
			h := newHarness(t)
			_, url := h.server("s", -1, "", config)
			// Retries would first say that they are waiting.
			h.start("simfleet %s --nats %s", twoFailures, login(url)).exits(2, "^$").says("^simfleet: .*" + want + ".*\n$")
		})
	}
}

func TestForgetFreesAllObjects(t *testing.T) {
	h := newHarness(t)
	_, url := h.server("s", -1, "", "")
	kept, js := h.findsTwoFailures(url), h.jetStream(url)
	before := h.stream(js, "OBJ_SIMFLEET").State
	objects, err := js.ObjectStore(h.ctx, "SIMFLEET")
	h.ok(err)
	_, err = objects.PutString(h.ctx, "older/plan", "an older build has deleted this, and left a marker")
	h.ok(errors.Join(err, objects.Delete(h.ctx, "older/plan")))

	h.start("simfleet forget %s --nats %s", h.findsTwoFailures(url), url).exits(0, "is forgotten")
	if after := h.stream(js, "OBJ_SIMFLEET").State; after.Bytes != before.Bytes || after.Msgs != before.Msgs {
		t.Errorf("%d bytes in %d messages remain, want the other hunt's %d in %d", after.Bytes, after.Msgs, before.Bytes, before.Msgs)
	}
	h.start("simfleet results %s --json --nats %s", kept, url).report()

	// A plan that is gone is reported at once.
	all, err := objects.List(h.ctx)
	h.ok(err)
	stream, err := js.Stream(h.ctx, "OBJ_SIMFLEET")
	h.ok(err)
	h.ok(stream.Purge(h.ctx, jetstream.WithPurgeSubject("$O.SIMFLEET.M."+base64.URLEncoding.EncodeToString([]byte(all[0].Name)))))
	h.start("simfleet results %s --nats %s", kept, url).exits(2, "^$").says("object " + all[0].Name + " is missing")
}

// With full storage a hunt cannot be marked as stopped, and is forgotten all the same.
func TestForgetWithFullStorage(t *testing.T) {
	h := newHarness(t)
	_, url := h.server("s", -1, "max_file_store: 200KB", "")
	g := h.gate("400")
	id := h.start("simfleet %s --nats %s", twoFailures, url).id()
	p, _ := g.next()
	p.kill()
	h.start("simfleet forget %s --nats %s", id, url).exits(2, "").says("stop it first")

	js := h.jetStream(url)
	for size, n := 1<<16, 0; size > 0; n++ {
		if _, err := js.Publish(h.ctx, fmt.Sprint("$KV.SIMFLEET.", n), make([]byte, size)); err != nil {
			size /= 2
		}
	}
	h.start("simfleet stop %s --nats %s", id, url).exits(2, "").says(`storage is full.*max_file_store.*simfleet forget`)
	h.start("simfleet forget %s --nats %s", id, url).exits(0, "is forgotten")
	h.start("simfleet results %s --nats %s", id, url).exits(2, "").says("there is no hunt")
}

// The worker's first connection is closed without a word, as by a proxy whose server is not up yet.
func TestWorkerWaitsForServer(t *testing.T) {
	h := newHarness(t)
	_, url := h.server("s", -1, "", "")
	proxy, err := net.Listen("tcp", "127.0.0.1:0")
	h.ok(err)
	defer proxy.Close()
	w := h.start(worker, "nats://"+proxy.Addr().String())
	first, err := proxy.Accept()
	h.ok(err)
	first.Close()
	go forward(proxy, strings.TrimPrefix(url, "nats://"))
	w.says(`waiting up to 2m0s for a server.*\n.*worker \S+, build`)
}

// forward passes connections on to a server, until the listener is closed.
func forward(proxy net.Listener, address string) {
	for client, err := proxy.Accept(); err == nil; client, err = proxy.Accept() {
		defer client.Close()
		if server, err := net.Dial("tcp", address); err == nil {
			defer server.Close()
			go io.Copy(client, server)
			go io.Copy(server, client)
		}
	}
}
