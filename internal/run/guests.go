package run

import (
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"

	"distsim/checker"
	"distsim/internal/guests"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// Account makes the guard the accountant of the run's guests.
func (g *guard) Account() *guests.Account { return &g.pulse.account }

// declaredPrograms lists the programs of a world that has just been built, and those of its setup and audit.
func (t *attempt) declaredPrograms() (all []guests.Program) {
	for _, m := range t.world.Internals().Guests() {
		all = append(all, m.Programs...)
	}
	builds := []func() sim.Node{t.system.Setup, t.system.Audit}
	for _, service := range t.facts().Order {
		builds = append(builds, service.Job)
	}
	for _, build := range builds {
		if build != nil && guests.Marked(build) {
			all = append(all, build().(guests.Node).Program())
		}
	}
	return all
}

// addGuests enters the kinds of a run's guests, their cost and their executables. The build has only the declared
// programs, so that it does not depend on how far the run has got. Those that have appeared later count as files.
func (t *attempt) addGuests(r *Result) {
	if len(t.programs) > 0 {
		r.Build = buildWith(t.programs)
	}
	machines := t.world.Internals().Guests()
	if len(machines) == 0 {
		return
	}
	r.Guests = guests.KindsOf(machines)
	r.Guests.Locking = slices.ContainsFunc(t.world.PeekHistory(), func(op history.Op) bool {
		_, is := op.Input.(ops.Lock)
		return is
	})
	r.GoGuests = nil
	for _, m := range machines {
		if !slices.ContainsFunc(m.Programs, func(p guests.Program) bool { return !p.Source }) {
			r.GoGuests = append(r.GoGuests, sim.NodeID(m.ID))
		}
	}
	r.Files = filesOf(machines, t.programs)
	r.GuestWork = max(t.guestWork(), 1)
}

// buildWith identifies this executable with some programs, however many nodes run each.
func buildWith(programs []guests.Program) string {
	var digests []string
	for _, p := range programs {
		digests = append(digests, p.Digest)
	}
	slices.Sort(digests)
	sum := sha256.Sum256([]byte(strings.Join(slices.Compact(digests), "\n")))
	build := fmt.Sprintf("%s%s%x", BuildID(), guests.BuildMark, sum[:8])
	if slices.ContainsFunc(programs, func(p guests.Program) bool { return p.Native }) {
		build += guests.NativeMark
	}
	return build
}

// builtWithGuests is for the build that a plan has recorded. For a result, see Facts.Guests.
func builtWithGuests(build string) bool { return strings.Contains(build, guests.BuildMark) }

func endedAtSharedVolume(w *sim.World) bool {
	return slices.ContainsFunc(w.Violations(), func(v sim.Violation) bool { return v.Property == guests.SharedVolumeProperty })
}

// excuseSharedVolume makes a run inconclusive that has ended at that limit of the simulation.
func excuseSharedVolume(findings []Finding) {
	for i := range findings {
		if f := &findings[i]; f.Property == guests.SharedVolumeProperty {
			f.Verdict = checker.Unknown
		}
	}
}

// guestWork is Facts.GuestWork so far.
func (t *attempt) guestWork() uint64 {
	return t.guard.Account().Work - guests.Spared(t.guard.Account().Shared.Work)
}
