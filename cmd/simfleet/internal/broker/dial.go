package broker

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"net"
	"net/url"
	"os"
	"strings"
	"time"

	"github.com/nats-io/nats.go"
)

// Server says how to reach a NATS server or cluster. All but URLs is optional.
type Server struct {
	URLs            string // separated by commas
	Creds           string // a NATS credentials file
	TLSCA           string // PEM root certificates, used instead of the system's
	TLSCert, TLSKey string // a PEM client certificate and its key
	Wait            bool   // try for two minutes if no server is up yet
}

// Connect opens the store on the server, and creates it if there is none. note is told of errors that may pass.
func (s Server) Connect(ctx context.Context, note func(string)) (*Broker, error) {
	options, err := s.options()
	if err != nil {
		return nil, err
	}
	b := newBroker(note, nil)
	for start, first := time.Now(), true; ; first = false {
		if err = b.dial(s.URLs, options...); err == nil {
			return b.open(ctx)
		}
		waited := time.Since(start)
		if !s.Wait || !unreachable(err) || waited > patience {
			return nil, refusal(err)
		}
		if first {
			note(fmt.Sprintf("waiting up to %v for a server: %v", patience, err))
		}
		if !Sleep(ctx, min(waited, time.Second)) {
			return nil, ctx.Err()
		}
	}
}

// options checks the files, so that an error names its flag. nats.go reads them again for each
// reconnect, which picks up renewed certificates.
func (s Server) options() (options []nats.Option, err error) {
	if (s.TLSCert == "") != (s.TLSKey == "") {
		return nil, errors.New("--tls-cert and --tls-key must be given together")
	}
	for _, f := range []struct {
		flag, file string
		option     nats.Option
	}{
		{"--creds", s.Creds, nats.UserCredentials(s.Creds)},
		{"--tls-ca", s.TLSCA, nats.RootCAs(s.TLSCA)},
		{"--tls-key", s.TLSKey, nil},
		{"--tls-cert", s.TLSCert, nats.ClientCert(s.TLSCert, s.TLSKey)},
	} {
		if f.file == "" {
			continue
		}
		if err = checkKeyFile(f.file); err == nil && f.option != nil {
			options, err = append(options, f.option), f.option(new(nats.Options))
		}
		if err != nil {
			return nil, fmt.Errorf("%s: %w", f.flag, err)
		}
	}
	return options, nil
}

// checkKeyFile refuses what nats.go would read without end.
func checkKeyFile(name string) error {
	info, err := os.Stat(name)
	if err == nil && (!info.Mode().IsRegular() || info.Size() > maxKeyFile) {
		return fmt.Errorf("%s: want a regular file of at most %d MiB", name, maxKeyFile>>20)
	}
	return err
}

// unreachable reports whether a failed connect may succeed once a server has started.
func unreachable(err error) bool {
	if rejectsClientCert(err) || errors.As(err, new(*url.Error)) {
		return false
	}
	return errors.Is(err, nats.ErrNoServers) || errors.Is(err, io.EOF) || errors.As(err, new(*net.OpError))
}

// rejectsClientCert knows both forms: the server's alert, or with TLS 1.3 a hang-up that overtakes it.
func rejectsClientCert(err error) bool {
	if op, ok := errors.AsType[*net.OpError](err); ok && op.Op == "remote error" {
		return true
	}
	return errors.Is(err, nats.ErrTLS) && strings.Contains(err.Error(), "after TLS handshake")
}

// refusal says what to do about a failed connect. It does not repeat the URL, which may hold a password.
func refusal(err error) error {
	remedy := "check --nats, and that the server is running"
	switch {
	case errors.Is(err, nats.ErrAuthorization), errors.Is(err, nats.ErrAuthExpired), errors.Is(err, nats.ErrAuthRevoked):
		return errors.New("the server refuses these credentials; name a valid file with --creds, or put user and password into the URL")
	case errors.As(err, new(*url.Error)):
		return errors.New("--nats: want a URL such as nats://host:4222")
	case errors.As(err, new(x509.UnknownAuthorityError)):
		remedy = "name the CA that signed the server's certificate with --tls-ca"
	case errors.As(err, new(x509.HostnameError)):
		remedy = "use a host name in --nats that the server's certificate lists"
	case errors.As(err, new(*tls.CertificateVerificationError)):
		remedy = "check the server's certificate, --tls-ca and this machine's clock"
	case rejectsClientCert(err):
		remedy = "give a client certificate that the server trusts with --tls-cert and --tls-key"
	case errors.Is(err, nats.ErrSecureConnWanted):
		remedy = "turn TLS on in the server, or use a nats:// URL and no --tls flags"
	case errors.Is(err, nats.ErrMaxConnectionsExceeded), errors.Is(err, nats.ErrMaxAccountConnectionsExceeded):
		remedy = "raise max_connections, or run fewer workers with a larger -j"
	case !unreachable(err):
		remedy = "check --nats and --creds"
	}
	return fmt.Errorf("cannot connect: %w; %s", err, remedy)
}
