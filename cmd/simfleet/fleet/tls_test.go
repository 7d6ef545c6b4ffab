//go:build unix

package fleet_test

import (
	"crypto/ed25519"
	"crypto/rand"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"net"
	"testing"
	"time"
)

// certificate writes NAME.pem and NAME.key: a self-signed certificate for an address, which is its own CA.
func (h *harness) certificate(name, address string) {
	public, private, err := ed25519.GenerateKey(nil)
	h.ok(err)
	template := &x509.Certificate{Subject: pkix.Name{CommonName: name}, IPAddresses: []net.IP{net.ParseIP(address)},
		NotBefore: time.Now().Add(-time.Hour), NotAfter: time.Now().Add(time.Hour), IsCA: true, BasicConstraintsValid: true}
	cert, err := x509.CreateCertificate(rand.Reader, template, template, public, private)
	h.ok(err)
	key, err := x509.MarshalPKCS8PrivateKey(private)
	h.ok(err)
	h.write(name+".pem", string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: cert})))
	h.write(name+".key", string(pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: key})))
}

func TestMutualTLS(t *testing.T) {
	h := newHarness(t)
	for _, name := range []string{"server", "client", "other"} {
		h.certificate(name, "127.0.0.1")
	}
	_, url := h.server("s", -1, "", "tls {cert_file: server.pem, key_file: server.key, ca_file: client.pem, verify: true}")
	// A worker, which waits for a server that is down, does not wait here.
	for flags, want := range map[string]string{
		"":                    "cannot connect.*--tls-ca",
		"--tls-ca other.pem":  "unknown authority.*name the CA",
		"--tls-ca server.pem": "give a client certificate",
		"--tls-ca server.pem --tls-cert other.pem --tls-key other.key": "give a client certificate",
		"--tls-ca missing.pem":                      "--tls-ca: .*no such file",
		"--tls-ca .":                                "--tls-ca: .*want a regular file",
		"--tls-ca server.key":                       "--tls-ca: .*failed to parse",
		"--tls-cert client.pem":                     "must be given together",
		"--tls-cert client.pem --tls-key other.key": "--tls-cert: .*does not match",
	} {
		h.start(worker+" %s", url, flags).exits(2, "^$").says("^simfleet: .*" + want + ".*\n$")
	}

	const good = " --tls-ca server.pem --tls-cert client.pem --tls-key client.key"
	h.findsTwoFailures(url + good)
	g := h.gate("400")
	id := h.start("simfleet %s --nats %s", twoFailures, url+good).id()
	g.next()
	h.start("simfleet forget %s --nats %s", id, url+good).exits(2, "").says("stop " + id + " --nats " + url + good + "\n")
}

func TestTLSMismatch(t *testing.T) {
	h := newHarness(t)
	h.certificate("server", "127.0.0.2")
	_, secure := h.server("secure", -1, "", "tls {cert_file: server.pem, key_file: server.key}")
	h.start(worker+" --tls-ca server.pem", secure).exits(2, "").says("use a host name in --nats that the server's certificate lists")
	_, plain := h.server("plain", -1, "", "")
	h.start(worker+" --tls-ca server.pem", plain).exits(2, "").says("turn TLS on in the server")
}
