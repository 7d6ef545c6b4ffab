//go:build linux && amd64

package compose

import (
	"slices"
	"testing"
	"time"

	"distsim/faults"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/simtest"
)

// tiers is a store, a web server that asks it ten times for each request, or a client.
const tiers = `sub ask {
	my $address = gethostbyname shift or return;
	socket my $s, 2, 1, 0;
	connect $s, pack("Sna4x8", 2, 80, $address) or return;
	syswrite $s, "get\n";
	<$s>
}
sub record { open my $h, ">>", $ENV{SIM_HISTORY}; print $h qq({"process":$_[0],"type":"$_[1]","f":"get","key":"k","value":null}\n) }
$SIG{PIPE} = "IGNORE";
if ($ARGV[0] eq "user") {
	for my $i (1 .. 4) { select undef, undef, undef, 0.5; record $i, "invoke"; record $i, ask("web") ? "ok" : "info" }
	exit;
}
socket L, 2, 1, 0; setsockopt L, 1, 2, 1; bind L, pack("Snx12", 2, 80); listen L, 5;
while (accept C, L) {
	<C>;
	syswrite C, "done\n" if $ARGV[0] eq "store" or 10 == grep { ask "store" } 1 .. 10;
	close C;
}`

func TestAnEarlySeedCrashesABackendAfterAnAcknowledgement(t *testing.T) {
	test := opened(t, loaded(t, `
  store: {command: perl tiers.pl store}
  web: {command: perl tiers.pl web, x-sim: {protect: true}}
  user: {command: perl tiers.pl user, x-sim: {role: client}}
x-sim: {check: kv}`, map[string]string{"tiers.pl": tiers}), "crash")
	o := simtest.Try(test.Config, 2, test.Build)
	follows := func(e faults.Entry) bool {
		return e.Fault.Kind() == "crash" && slices.ContainsFunc(o.Result.Operations, func(op history.Op) bool {
			since := time.Duration(e.At - sim.Time(op.ReturnedAt))
			return op.Outcome == history.OK && 0 <= since && since < 10*time.Microsecond
		})
	}
	if o.Failed() || !slices.ContainsFunc(o.Plan.Faults, follows) {
		t.Errorf("got the findings %v and the faults %v for the operations %v", o.Findings, o.Plan.Faults, o.Result.Operations)
	}
	if again := replayed(t, test, o.Plan); again.Hash() != o.Hash() {
		t.Error("the plan gives another run")
	}
}
