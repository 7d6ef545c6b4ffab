package fleet

import (
	"context"
	"errors"
	"fmt"
	"os"
	"strings"

	"github.com/spf13/cobra"

	"distsim/cmd/simfleet/broker"
	"distsim/cmd/simfleet/work"
)

const defaultStore = ".simfleet"

// served adds the flags that name a server.
func (f *fleet) served(cmd *cobra.Command) *cobra.Command {
	flags := cmd.Flags()
	flags.StringVar(&f.url, "nats", "", "the `URL` of a NATS server, or several with commas")
	flags.StringVar(&f.creds, "creds", "", "log in with this NATS credentials `FILE`")
	flags.StringVar(&f.store, "store", defaultStore, "without --nats: the `DIR` in which an embedded server keeps hunts")
	cmd.PreRunE = func(*cobra.Command, []string) error {
		switch f.url = strings.Trim(f.url, " ,"); {
		case flags.Changed("nats") && f.url == "":
			return errors.New("--nats: want a URL such as nats://host:4222")
		case f.url == "" && f.creds != "":
			return errors.New("--creds is for a server; name it with --nats")
		case f.url != "" && flags.Changed("store"):
			return errors.New("--store is for the embedded server, and --nats names another; leave one out")
		case f.store == "":
			return errors.New("--store: want a directory, such as " + defaultStore)
		}
		return nil
	}
	return cmd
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
	if f.url != "" {
		f.broker, err = broker.Connect(ctx, f.url, f.creds, f.Note)
		return err
	}
	if _, err := os.Stat(f.store); err != nil && n != toBegin {
		return fmt.Errorf("no hunt has run in %s; name a server with --nats, or another --store", f.store)
	}
	f.broker, err = broker.Embed(ctx, f.store, f.Note)
	if f.alone = err == nil; errors.Is(err, broker.ErrInUse) && n == toLook {
		f.broker, err = broker.Visit(ctx, f.store, f.Note)
	}
	if err != nil {
		return fmt.Errorf("--store %s: %w; name another directory", f.store, err)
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
	case strings.Contains(f.url, "@"):
		words = append(words, "--nats", "URL")
	case f.url != "":
		words = append(words, "--nats", f.url)
	case f.store != defaultStore:
		words = append(words, "--store", f.store)
	}
	if f.creds != "" {
		words = append(words, "--creds", f.creds)
	}
	return f.Command(words...)
}
