version: 1
scenario: memberlist
params: {release: v0.7.0, nodes: 2, rejoin: true, retry-create: false}
seed: 40
faults:
  - pause: {target: n1}
    at: 2s
    for: 1.015s
  - stall: {target: n2, lines: [state.go:941], by: 100ms}
    at: 3s
    for: 200ms
  - crash: {target: n2, model: keep-all}
    at: 3s
    for: 10ms
workload: drawn
expect: {verdict: violated, properties: {panic: violated}, hash: 818392f37636e290, build: sha256-4f8be8f78c3dfcd2b7509fe6e2503a10+guests-dd7934a8e16fc4ae, plan: 7675bf5a12d0a398}
