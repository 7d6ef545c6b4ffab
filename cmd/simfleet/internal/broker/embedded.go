package broker

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/gofrs/flock"
	"github.com/nats-io/nats-server/v2/server"
	"github.com/nats-io/nats.go"
)

// ErrInUse is in the error of Embed when another process has the folder; Visit reaches that one.
var ErrInUse = errors.New("another simfleet is using it")

// addressFile has the URL and token of a folder's running server. Only its owner may read it.
const addressFile = "simfleet.address"

// Embed starts a server on loopback that keeps its data in a folder.
func Embed(ctx context.Context, dir string, note func(string)) (*Broker, error) {
	if err := makeStore(dir); err != nil {
		return nil, err
	}
	lock := flock.New(filepath.Join(dir, "simfleet.lock")) // two servers would destroy each other's files
	if ours, err := lock.TryLock(); err != nil {
		return nil, err
	} else if !ours {
		return nil, ErrInUse
	}
	if err := checkFolder(dir); err != nil {
		return nil, errors.Join(err, lock.Unlock())
	}
	token := rand.Text()
	s, err := server.NewServer(&server.Options{Host: "127.0.0.1", Port: server.RANDOM_PORT, Authorization: token,
		JetStream: true, StoreDir: dir, NoSigs: true})
	if err != nil {
		return nil, errors.Join(err, lock.Unlock())
	}
	stop := func() {
		s.Shutdown()
		s.WaitForShutdown()
		lock.Close()
	}
	b, err := join(ctx, s, dir, token, note)
	if err != nil {
		stop()
		return nil, err
	}
	b.stop = stop
	return b, nil
}

// makeStore hides a new folder from git. A checkout with untracked files gives another build, which
// could not resume the hunt.
func makeStore(dir string) error {
	if _, err := os.Stat(dir); err == nil {
		return nil
	}
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return err
	}
	return os.WriteFile(filepath.Join(dir, ".gitignore"), []byte("*\n"), 0o600)
}

// join starts a server, says in its folder where it is, and connects.
func join(ctx context.Context, s *server.Server, dir, token string, note func(string)) (*Broker, error) {
	log := &serverLog{note: note}
	s.SetLogger(log, false, false)
	s.Start()
	if !s.JetStreamEnabled() || !s.ReadyForConnections(time.Minute) {
		return nil, errors.New("the embedded server failed to start")
	}
	address := fmt.Sprintf("nats://%s@%v", token, s.Addr())
	if err := os.WriteFile(filepath.Join(dir, addressFile), []byte(address), 0o600); err != nil {
		return nil, err
	}
	return connect(ctx, address, note, log)
}

// Visit connects to the server that another process has embedded.
func Visit(ctx context.Context, dir string, note func(string)) (*Broker, error) {
	address, err := os.ReadFile(filepath.Join(dir, addressFile))
	if err != nil {
		return nil, err
	}
	return connect(ctx, string(address), note, nil, nats.NoReconnect()) // it never comes back at that address
}

// serverLog passes on the errors of an embedded server, which reports them in no other way.
type serverLog struct {
	note     func(string)
	diskFull atomic.Bool
}

func (l *serverLog) Errorf(format string, v ...any) {
	text := fmt.Sprintf(format, v...)
	if again := strings.Contains(text, syscall.ENOSPC.Error()) && l.diskFull.Swap(true); !again {
		l.note("server: " + text)
	}
}

func (l *serverLog) Fatalf(format string, v ...any) { l.Errorf(format, v...) }
func (*serverLog) Warnf(string, ...any)             {}
func (*serverLog) Noticef(string, ...any)           {}
func (*serverLog) Debugf(string, ...any)            {}
func (*serverLog) Tracef(string, ...any)            {}
