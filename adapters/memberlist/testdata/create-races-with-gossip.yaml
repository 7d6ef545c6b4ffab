version: 1
scenario: memberlist
params: {release: v0.7.0, nodes: 2, rejoin: true, retry-create: false, check-update: true}
seed: 21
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
expect: {verdict: violated, properties: {panic: violated}, hash: 195287f8d98b9c37, build: sha256-15e4263486519c58c7df0722de161e23+guests-293e34ac14034650, plan: 8fda903d32630763}
