version: 1
scenario: go-test/example.com/app/register.TestRegister
params: {latency: "500µs", timeout: 50ms, fault_phase: 1s}
seed: 2
faults:
  - pause: {target: c1}
    at: 18.094ms
    for: 117ms
  - crash: {target: n1, model: keep-prefix}
    at: 162.922ms
    moment: {synced: any}
    for: 33.2ms
  - pause: {target: c1}
    at: 312.924ms
    for: 200ms
  - crash: {target: n1, model: keep-subset}
    at: 462.926ms
    moment: {synced: any}
    for: 18.1ms
  - pause: {target: c1}
    at: 612.928ms
    for: 135ms
workload: drawn
expect: {verdict: violated, properties: {linearizable: violated}, hash: 287546614efedfbb, build: sha256-7819da0a3b50a554cb740eee18b5553d, plan: e134d7ca60b2701c}
