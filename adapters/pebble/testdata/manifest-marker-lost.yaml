version: 1
scenario: pebble
params: {release: v2.1.7, batches: 150, memtable: 16, format: default, disk: posix, early-checkpoint: false, sync: true}
seed: 297
semantics: 8
faults:
  - crash: {target: n1, model: keep-all}
    at: 45ms
    for: 23ms
  - crash: {target: n1, model: keep-all}
    at: 118ms
    for: 23ms
  - crash: {target: n1, model: keep-subset}
    at: 186ms
    for: 100µs
workload: drawn
expect: {verdict: violated, properties: {"always: a database holds a prefix of whole batches": violated}, causes: ["always: a database holds a prefix of whole batches"], hash: 6852cd698404a18f, build: sha256-1b31e0a0c08628e6ce05e270bffaf1fc+guests-9a89d1ff95b1b0ca, plan: f582365e357e5b11}
