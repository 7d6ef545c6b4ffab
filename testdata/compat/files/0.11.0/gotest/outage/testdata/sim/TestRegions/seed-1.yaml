version: 1
scenario: go-test/example.com/app/outage.TestRegions
params: {latency: 30ms, timeout: 3s, fault_phase: 1m40s}
seed: 1
faults:
  - crash: {target: n4, model: keep-prefix}
    at: 2.768652s
    for: 1µs
  - partition: {groups: [[n1, n3], [n2, n4, n5]]}
    at: 2.768654s
    for: 3.501374s
  - crash: {target: n1, model: keep-all}
    at: 6.270029s
    for: 1µs
  - crash: {target: n3, model: keep-subset}
    at: 6.270031s
    for: 1µs
  - partition: {groups: [[n2, n4], [n1, n3, n5]]}
    at: 6.270033s
    for: 4.724677s
  - crash: {target: n3, model: keep-all}
    at: 13.841742s
    for: 1µs
  - partition: {groups: [[n1, n4], [n2, n3, n5]]}
    at: 13.841744s
    for: 9.000001s
  - crash: {target: n1, model: keep-all}
    at: 25.185997s
    for: 1µs
  - partition: {groups: [[n1, n5], [n2, n3, n4]]}
    at: 25.185999s
    for: 3.075546s
  - disk_stall: {target: n5}
    at: 31.160218s
    for: 565.88ms
  - partition: {groups: [[n1, n2], [n3, n4, n5]]}
    at: 31.726099s
    for: 3.241053s
  - crash: {target: n4}
    at: 34.967153s
    for: 1µs
  - disk_stall: {target: [n2, n4]}
    at: 34.967155s
    for: 1.335796s
  - pause: {target: [n1, n3]}
    at: 36.302952s
    for: 3.513222s
  - partition: {groups: [[n4, n5], [n1, n2, n3]]}
    at: 39.816175s
    for: 7.203824s
  - crash: {target: n5}
    at: 47.02s
    for: 1µs
  - partition: {groups: [[n1], [n2, n3, n4, n5]]}
    at: 47.020002s
    for: 3.068765s
  - crash: {target: n3, model: torn-tail}
    at: 50.088768s
    for: 1µs
  - crash: {target: n5, model: keep-subset}
    at: 51.730174s
    for: 1µs
  - crash: {target: n3, model: keep-prefix}
    at: 52.919714s
    for: 1µs
  - pause: {target: [n2, n4]}
    at: 52.919716s
    for: 2.827334s
  - crash: {target: n4, model: keep-all}
    at: 55.747051s
    for: 1µs
  - partition: {groups: [[n2, n3], [n1, n4, n5]]}
    at: 55.747053s
    for: 3.278773s
  - disk_stall: {target: [n1, n4]}
    at: 59.025827s
    for: 2.557171642s
workload: drawn
expect: {verdict: stalled, properties: {max-outage: stalled}, hash: 4254954d7a635559, build: sha256-55a51bba2ccb9dc022a45c3abdd39fab, plan: 1cda768dc4c8d9eb}
