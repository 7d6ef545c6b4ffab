version: 1
scenario: pebble
params: {release: v2.1.7, batches: 150, memtable: 16, format: newest, disk: posix, early-checkpoint: false, sync: true}
seed: 41583
semantics: 8
faults:
  - crash: {target: n1, model: keep-sectors}
    at: 131.16872ms
    for: 100µs
workload: drawn
expect: {verdict: violated, properties: {"unreachable: Open fails": violated}, causes: ["unreachable: Open fails"], hash: 7e83432b690ceed4, build: sha256-1b31e0a0c08628e6ce05e270bffaf1fc+guests-9a89d1ff95b1b0ca, plan: debf860c15f15fe7}
