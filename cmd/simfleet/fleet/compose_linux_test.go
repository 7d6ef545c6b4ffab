package fleet_test

import (
	"os"
	"path/filepath"
	"testing"
)

func TestComposeProjectOnAWorkerWithACopy(t *testing.T) {
	h := newHarness(t)
	h.write("compose.yaml", `x-sim: {check: kv, faults: [crash]}
services:
  store: {command: "sh -c 'mkdir /var/tmp/${LOCK} || exit 3; sync; exec sleep 100000'"}
  client: {command: sh client.sh, x-sim: {role: client}}
`)
	h.write("client.sh", `for i in 1 2 3; do
	echo '{"process":0,"type":"invoke","f":"get","key":"k"}'
	echo '{"process":0,"type":"ok","f":"get","value":null}'
	sleep 1
done >>$SIM_HISTORY`)
	h.write("plan.yaml", "version: 1\nscenario: compose\nseed: 1\nparams: {env.LOCK: lock}\n")
	here := h.dir
	_, url := h.server("hub", -1, "", "")
	h.dir = t.TempDir()
	h.ok(os.CopyFS(h.dir, os.DirFS(here)))
	h.start("simfleet worker --nats %s -j 1", url)
	h.dir = here

	const want = `(?s)^compose.yaml: FAIL, seed \d+ violates exit.*exited with status 3.*\nchecked `
	p := h.start("simfleet hunt plan.yaml --seeds 1-5 --nats %s", url).exits(1, want)
	h.start("simfleet results %s --nats %s", p.id(), url).exits(1, want)
	plans, _ := filepath.Glob(filepath.Join(here, "failures", "compose-*.yaml"))
	if len(plans) != 1 {
		t.Fatalf("the plans are %v, want one", plans)
	}
	h.start("simfleet replay %s", plans[0]).exits(0, "Exact replay")

	h.dir = t.TempDir()
	h.start("simfleet results %s --nats %s", p.id(), url).exits(1, "violates exit")
	h.start("simfleet results %s --shrink --nats %s", p.id(), url).exits(2, "^$").says("--shrink has to run the Compose project")
}
