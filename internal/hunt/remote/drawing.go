package remote

import (
	"bytes"

	"distsim/internal/report/historypage"
	"distsim/internal/run"
)

// drawingOf packs Porcupine's visualization of a run. Only the test's process has the model.
func drawingOf(r *run.Result, err error) *reply {
	var page bytes.Buffer
	if err == nil {
		err = historypage.Write(&page, r)
	}
	if err != nil {
		return replyOf(nil, err)
	}
	return &reply{Drawing: page.Bytes()}
}

// draw repeats the run of a request for its visualization.
func (h *Host) draw(q request) ([]byte, error) {
	q.Draw = true
	r, err := h.ask(&q)
	if err != nil {
		return nil, err
	}
	if r.Problem != nil {
		return nil, r.Problem.error()
	}
	return r.Drawing, nil
}
