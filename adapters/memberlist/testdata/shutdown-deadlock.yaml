version: 1
scenario: memberlist
params: {release: v0.1.0, nodes: 3, rejoin: true, retry-create: true}
seed: 57
faults:
  - stall: {target: n2, lines: [github.com/hashicorp/go-msgpack@v0.0.0-00010101000000-000000000000/codec/helper.go:423], by: 100ms}
    at: 2.5s
    for: 800ms
workload: {c1: 0}
expect: {verdict: violated, properties: {deadlock: violated}, hash: aa255d6ec52dc823, build: sha256-4f8be8f78c3dfcd2b7509fe6e2503a10+guests-889431cec98bdf1c, plan: c606178436430b7b}
