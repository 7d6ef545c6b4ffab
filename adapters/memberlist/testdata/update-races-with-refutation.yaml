version: 1
scenario: memberlist
params: {release: v0.7.0, nodes: 2, rejoin: true, retry-create: true, check-update: false}
seed: 1
calm: true
faults:
  - stall: {target: n1, lines: [state.go:941], by: 7s, always: true}
    at: 500ms
    for: 400ms
  - partition_one_way: {target: n1, way: out}
    at: 1s
    for: 6s
workload: drawn
expect: {verdict: violated, properties: {members-converge: violated}, hash: 5b635c003a7b3c0f, build: sha256-15e4263486519c58c7df0722de161e23+guests-293e34ac14034650, plan: 8ceed806b219eae1}
