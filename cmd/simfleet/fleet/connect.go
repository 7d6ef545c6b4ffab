package fleet

import (
	"context"
	"errors"
	"fmt"
	"os"
	"strings"

	"github.com/spf13/cobra"

	"distsim/cmd/simfleet/internal/broker"
	"distsim/cmd/simfleet/internal/work"
)

const defaultStore = ".simfleet"

// served adds the flags that name a server.
func (f *fleet) served(cmd *cobra.Command) *cobra.Command {
	flags := cmd.Flags()
	flags.StringVar(&f.server.URLs, "nats", "", "the `URL` of a NATS server, or several, separated by commas")
	flags.StringVar(&f.server.Creds, "creds", "", "log in with this NATS credentials `FILE`")
	flags.StringVar(&f.server.TLSCA, "tls-ca", "", "verify the server with the CA certificates in this PEM `FILE`, not the system's")
	flags.StringVar(&f.server.TLSCert, "tls-cert", "", "present the client certificate in this PEM `FILE`")
	flags.StringVar(&f.server.TLSKey, "tls-key", "", "the PEM `FILE` with the private key of --tls-cert")
	flags.StringVar(&f.store, "store", defaultStore, "without --nats: the `DIR` where the embedded server stores hunts")
	cmd.PreRunE = func(*cobra.Command, []string) error {
		f.server.URLs = strings.Trim(f.server.URLs, " ,")
		switch url, files := f.server.URLs, f.fileFlags(); {
		case flags.Changed("nats") && url == "":
			return errors.New("--nats: want a URL such as nats://host:4222")
		case url == "" && len(files) > 0:
			return fmt.Errorf("%s needs a server; name one with --nats", files[0])
		case url != "" && flags.Changed("store"):
			return errors.New("--store is for the embedded server, and --nats names another; leave one out")
		case f.store == "":
			return errors.New("--store: want a directory, such as " + defaultStore)
		}
		return nil
	}
	return cmd
}

// fileFlags are the flags for credentials and TLS that were given, each followed by its file.
func (f *fleet) fileFlags() (words []string) {
	s := f.server
	for _, flag := range [][]string{{"--creds", s.Creds}, {"--tls-ca", s.TLSCA}, {"--tls-cert", s.TLSCert}, {"--tls-key", s.TLSKey}} {
		if flag[1] != "" {
			words = append(words, flag...)
		}
	}
	return words
}

// need is what a command wants of an embedded server.
type need int

const (
	toLook   need = iota // that of another process will do
	toResume             // its own, for as long as a hunt lasts
	toBegin              // likewise, and the folder may be new
)

func (f *fleet) connect(ctx context.Context, n need) (err error) {
	if f.build, err = work.Build(); err != nil {
		return err
	}
	f.build += f.testBuild
	if f.server.URLs != "" {
		f.broker, err = f.server.Connect(ctx, f.Note)
		return err
	}
	if _, err := os.Stat(f.store); err != nil && n != toBegin {
		return fmt.Errorf("no hunt has run in %s; name a server with --nats, or another --store", f.store)
	}
	f.broker, err = broker.Embed(ctx, f.store, f.Note)
	if f.alone = err == nil; errors.Is(err, broker.ErrInUse) && n == toLook {
		f.broker, err = broker.Visit(ctx, f.store, f.Note)
	}
	if errors.Is(err, broker.ErrInUse) || errors.As(err, new(*os.PathError)) {
		err = fmt.Errorf("%w; name another directory", err)
	}
	if err != nil {
		return fmt.Errorf("--store %s: %w", f.store, err)
	}
	return nil
}

// find connects, and reads the record of a hunt.
func (f *fleet) find(ctx context.Context, id string, n need) (*work.Hunt, error) {
	if err := f.connect(ctx, n); err != nil {
		return nil, err
	}
	h, err := work.Find(ctx, f.broker, id)
	if err == nil {
		f.correct(h)
	}
	return h, err
}

// correct knows better than the record: no hunt runs on a server that this process has just started.
func (f *fleet) correct(h *work.Hunt) {
	if f.alone && h.State == work.Running {
		h.State = work.Abandoned
	}
}

// again is a command for the same server. It leaves out a URL that has a password.
func (f *fleet) again(words ...string) string {
	switch {
	case strings.Contains(f.server.URLs, "@"):
		words = append(words, "--nats", "URL")
	case f.server.URLs != "":
		words = append(words, "--nats", f.server.URLs)
	case f.store != defaultStore:
		words = append(words, "--store", f.store)
	}
	return f.Command(append(words, f.fileFlags()...)...)
}
