//go:build !js

package subject

import (
	"strings"
	"sync"

	"distsim/sim/run"
)

// composeAdvice has pairs: what the library tells the author of a Go test, and what the user of a Compose file
// can do instead. Advice that such a user cannot follow is left out. Of two texts that begin alike, the first counts.
var composeAdvice = []string{
	// The phases.
	" (in a test, Config.Quiet sets that time)", " (x-sim.recovery sets that time)",
	"Config.Quiet", "x-sim.recovery",
	", and Config.Settle has every run wait", "",
	"; with listed faults the clients wait only for Config.Setup", "; with listed faults the clients wait only for the plan's start and for depends_on",
	"If the service takes minutes to start, set Config.Setup to a client that waits for it.",
	"If a service takes minutes to start, give it a healthcheck, and let the clients depend on it with condition: service_healthy.",
	"If that is expected, set Config.AllowNoSuccess.", "",
	" unless Config.Date sets another date", "",
	"or use fewer faults or a longer fault phase", "or list fewer kinds in x-sim.faults",
	"or add an audit", "or add a service with x-sim.role: audit",

	// Operations and checkers.
	" unknown), so the checker had nothing to check", " unknown)",
	"clients record operations with Invoke, or guest.Do in a guest", "clients append operations to the file $SIM_HISTORY",
	"clients record them with guest.Do", "clients append them to the file $SIM_HISTORY",
	"; make sure that servers reply and clients call OK", "; make sure that servers reply and clients record the type ok",
	"the client in Config.Audit must", "the service with x-sim.role: audit must",
	"set Config.Audit to a client that records", "add a service with x-sim.role: audit that records",
	"(simctl --budget, or Budget of a simtest.Config)", "with --budget",
	"; see service.ExclusiveFor and service.OneHolder", "; add +exclusive-for:LEASE or +one-holder:TOLERANCE to x-sim.check",
	"; see service.OneHolder", "; add +one-holder:TOLERANCE to x-sim.check",

	// Faults.
	"wall clock; see Config.WithClockFaults", "wall clock; " + addFaults("clock_offset"),
	"wall clocks; see Config.WithClockFaults", "wall clocks; " + addFaults("clock_offset"),
	"see Config.WithClockFaults", addFaults("clock_drift"),
	"see Config.WithClientCrashes", "set x-sim.crash_clients: true",
	"see Config.WithDroppedConnections", addFaults("drop_connection"),
	`add cfg.Faults.Kinds = append(cfg.Faults.Kinds, "sync_fail", "disk_full", "read_error")`, addFaults("sync_fail, disk_full, read_error"),
	"Config.Faults: ", "x-sim.faults: ",

	// Reports.
	"the trace in the report has more of each text", "'simctl replay' shows more of each text",

	// Nodes.
	"a guest does not exit, unless it is a client or has a supervisor", "a server does not exit, unless its service has restart: always or the like",
	"every operation of a guest returns", "every operation returns",
	"every client that is a guest ends", "every client ends",
	"add its folder to Program.Mounts", "add a bind mount of its folder to volumes",
	"; mount the folder of that library", "; add a bind mount of that library's folder to volumes",
	"is on this machine, but is not mounted in the node", "is on this machine, but the service has no bind mount of it",
	"outgrown Program.MaxDisk, ", "outgrown the limit of ",
	"so write less, or raise that limit", "so write less",
	"printed more than Program.MaxLog", "printed too much",
	"cannot prepare an image", "cannot prepare its database",
}

func addFaults(kinds string) string { return "set x-sim.faults: [default, " + kinds + "]" }

var inComposeTerms = sync.OnceValue(func() *strings.Replacer { return strings.NewReplacer(composeAdvice...) })

// Reword puts the advice in a text into the terms of a Compose file, once the command has opened one.
func (e *Env) Reword(text string) string {
	if !e.adviceForCompose.Load() {
		return text
	}
	return inComposeTerms().Replace(text)
}

// rewordResult does so for the texts of a run that go into files.
func rewordResult(r *run.Result) {
	for i := range r.Findings {
		r.Findings[i].Detail = inComposeTerms().Replace(r.Findings[i].Detail)
	}
	for i := range r.Coverage.Warnings {
		r.Coverage.Warnings[i].Text = inComposeTerms().Replace(r.Coverage.Warnings[i].Text)
	}
}
