package project

import (
	"fmt"
	"maps"
	"slices"
	"strings"
)

// A share is a service's use of a named volume, or of an empty folder of the machine.
type share struct {
	volume, target string
	writes         bool
	subpath        string
}

// readShares finds the volumes through which nodes could talk. An image may fill one that no service writes.
func (r *reader) readShares(active []*service) {
	users := map[string][]*service{}
	filled := map[string]bool{}
	for _, s := range active {
		for _, use := range s.shares {
			users[use.volume] = append(users[use.volume], s)
			filled[use.volume] = filled[use.volume] || use.writes || s.Container != nil && slices.Contains(s.Volumes, use.target)
		}
	}
	for _, volume := range slices.Sorted(maps.Keys(users)) {
		if all := users[volume]; filled[volume] && (len(all) > 1 || all[0].Replicas > 1) {
			r.share(volume, all)
		}
	}
}

func (r *reader) share(volume string, users []*service) {
	var names []string
	installed := slices.IndexFunc(users, func(s *service) bool { return s.Image != "" })
	for i, s := range users {
		uses := slices.DeleteFunc(slices.Clone(s.shares), func(use share) bool { return use.volume != volume })
		target := uses[len(uses)-1].target
		switch {
		case slices.Index(users, s) < i:
			s.refuse("volumes", fmt.Sprintf("the volume %s is mounted twice, but can be only one folder on the node's disk", volume), ownVolume(target))
		case uses[0].subpath != "":
			s.refuse("volumes", fmt.Sprintf("the volume %s is shared, so it can be mounted only whole, without subpath", volume), ownVolume(target))
		case installed >= 0 && (i != installed || s.Replicas > 1):
			s.refuse("volumes", fmt.Sprintf("it shares the volume %s with %s, but that installed server keeps its files elsewhere; "+
				"if it need not be shared, give each node its own", volume, users[installed].Name), ownVolume(target))
		case installed < 0:
			s.addShared(volume, target)
			names = append(names, s.Name)
		}
	}
	if len(names) == len(users) {
		r.notes = append(r.notes, fmt.Sprintf("each node of %s has its own copy of the volume %s; a run is inconclusive if one looks for what another has written",
			strings.Join(names, ", "), volume))
	}
}

// addShared also replaces the read-only bind mount of an empty folder.
func (s *service) addShared(volume, target string) {
	if !slices.Contains(s.Volumes, target) {
		s.Binds = slices.DeleteFunc(s.Binds, func(b Bind) bool { return b.Target == target })
		if slices.Contains(s.Since3.ReadOnly, target) {
			s.Since4.ReadOnly = append(s.Since4.ReadOnly, target)
		}
		s.Unowned = append(s.Unowned, target)
		s.setReadOnly(target, false)
		s.addEmptyFolder(target)
	}
	if s.Shared == nil {
		s.Shared = map[string]string{}
	}
	s.Shared[target] = volume
}

// noteSharedBinds notes the mounts through which nodes may be meant to talk.
func noteSharedBinds(active []*service) {
	nodes := map[string]int{}
	for _, s := range active {
		for _, b := range s.Binds {
			nodes[b.Source] += s.Replicas
		}
	}
	for _, s := range active {
		for _, b := range s.Binds {
			if nodes[b.Source] > 1 && !slices.Contains(s.Since3.ReadOnly, b.Target) && s.mayWrite(b.Source, b.Target) {
				s.note("volumes", "other nodes do not see what it writes to %s; if it only reads there, say so with :ro", b.Target)
			}
		}
	}
}
