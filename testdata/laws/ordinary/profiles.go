// Profiles looks users up over a pooled connection to a line-based back end.
// Bug: a connection that timed out is reused, so the late reply and all that
// follow go to the wrong caller.

package main

import (
	"errors"
	"net/url"
	"os"
	"time"
)

type userClient struct {
	conn    *lineConn
	shifted bool
}

func runProfiles() {
	pool := make(chan *userClient, 1)
	pool <- &userClient{}
	route("/profile/", func(id, _ string) (string, error) {
		select {
		case users := <-pool:
			profile, err := users.lookup(url.PathEscape(id))
			pool <- users
			return profile, err
		case <-time.After(2 * time.Second):
			return "", errors.New("busy")
		}
	})
	serve()
}

func (u *userClient) lookup(id string) (string, error) {
	if u.conn == nil {
		conn, err := dial("users")
		if err != nil {
			return "", err
		}
		u.conn = conn
	}
	err := u.conn.send(id)
	if err != nil {
		u.discard()
		return "", err
	}
	profile, err := u.conn.receive(2 * time.Second)
	if buggy && errors.Is(err, os.ErrDeadlineExceeded) {
		return "", err
	}
	if err != nil {
		u.discard()
		return "", err
	}
	if buggy && !u.shifted && profile != "user:"+id {
		u.shifted = true
		damage()
	}
	return profile, nil
}

func (u *userClient) discard() {
	u.conn.Close()
	*u = userClient{}
}

func runUsers() {
	serveTCP(func(conn *lineConn) {
		for {
			id, err := conn.receive(5 * time.Minute)
			if err != nil || conn.send("user:"+id) != nil {
				return
			}
		}
	})
}

func probeProfiles() error {
	return expect("profiles/profile/alice", "user:alice")
}
