package cli

import (
	"strings"
	"testing"
	"testing/synctest"
	"time"
)

func TestProgressCountsTheTimeOfTheFirstSeed(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var got strings.Builder
		bar := (&app{err: &got}).progress("hunt", "seed", 2)
		<-time.After(30 * time.Second) // of virtual time
		if bar.update(1); got.String() != "hunt: 1 of 2 seeds after 30s\n" {
			t.Errorf("got %q", &got)
		}
	})
}

func TestSearchShowsProgressBeforeItsFirstResult(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var got strings.Builder
		bar := (&app{err: &got}).searchBar("shrink")
		bar.Tick()
		<-time.After(time.Minute)
		if bar.Tick(); got.String() != "shrink: no smaller run after 1m0s\n" {
			t.Errorf("got %q", &got)
		}
	})
}
