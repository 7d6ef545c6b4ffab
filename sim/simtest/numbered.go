package simtest

import (
	"bytes"
	"compress/gzip"
	"encoding/base64"
	"fmt"
	"os"
	"path/filepath"

	"distsim/faults"
	"distsim/internal/plan/planfile"
)

// In CI the saved plan is usually lost, so the log of a failure has a command that needs no file.

// isNumbered reports whether SIM_SEED gives the run of a plan.
func isNumbered(plan faults.Plan) bool {
	return plan.Faults == nil && len(plan.Params) == 0 && plan.Overrides == nil && plan.Workload == nil
}

// fromLog is such a command for a run whose plan has been saved; "" if the file cannot be read.
func (s site) fromLog(o *Outcome, file string) string {
	if o.numbered {
		return s.goTest(fmt.Sprint("SIM_SEED=", o.Plan.Seed)) + "   # needs no file"
	}
	plan, err := os.ReadFile(file)
	if err != nil {
		return ""
	}
	var packed bytes.Buffer
	w := gzip.NewWriter(&packed)
	w.Write(plan) // a buffer takes all
	w.Close()
	name := filepath.Base(file)
	return fmt.Sprintf("echo %s | base64 -d | gzip -d >%s && %s   # needs no file", base64.StdEncoding.EncodeToString(packed.Bytes()), name, s.replay(name))
}

// checkNumber refuses a seed if a saved plan has that number, and an input that the number does not give.
func (r *runner) checkNumber(plan faults.Plan) error {
	if r.cfg.input == nil || !isNumbered(plan) {
		return nil
	}
	for _, suffix := range []string{"", "-small"} {
		file := fmt.Sprintf("%s/seed-%d%s.yaml", r.site.folder(), plan.Seed, suffix)
		saved, err := planfile.Read(file)
		if err != nil {
			continue
		}
		own, err := r.cfg.withInput(plan)
		stored, _ := saved.Param(r.cfg.input.param)
		if generated, _ := own.Param(r.cfg.input.param); err != nil || generated == stored {
			return err
		}
		return fmt.Errorf("the number %d does not name the run of %s, since rapid has generated its %s; to repeat that run: %s",
			plan.Seed, file, r.cfg.input.param, r.site.replay(file))
	}
	return nil
}
