version: 1
scenario: pebble
params: {release: v2.1.7, batches: 150, memtable: 128, format: default, disk: ordered, early-checkpoint: true, sync: true}
seed: 460
semantics: 8
calm: true
faults:
  - stall: {target: n1, lines: ["cache.(*shard).Reserve+1 at github.com/cockroachdb/pebble/v2@v2.1.7/internal/cache/clockpro.go:353"], by: 5ms, always: true}
    at: 0s
  - crash: {target: n1, model: keep-all}
    at: 0s
    for: 100µs
  - crash: {target: n1, model: keep-all}
    at: 20ms
    for: 100µs
workload: drawn
expect: {verdict: violated, properties: {"unreachable: Open of a checkpoint fails": violated}, causes: ["unreachable: Open of a checkpoint fails"], hash: 83737b741b1c98f5, build: sha256-1b31e0a0c08628e6ce05e270bffaf1fc+guests-9a89d1ff95b1b0ca, plan: a5a61dcb8edd9dbe}
