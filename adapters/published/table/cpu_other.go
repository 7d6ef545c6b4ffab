//go:build !linux

package main

import (
	"errors"
	"time"
)

func adoptOrphans() error { return errors.New("guests run only on Linux; use a container") }

func reapOrphans() {}

func descendantsCPU(int) time.Duration { return 0 }
