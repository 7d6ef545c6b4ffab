version: 1
scenario: go-test/example.com/blinddb/boxoffice.TestBoxOffice
params: {latency: "300µs", timeout: 1s, fault_phase: 15s, recovery_phase: 1m10s, long_fault: 1m0s}
seed: 6
faults:
  - crash: {target: n3}
    at: 138.109ms
    for: 4.02ms
  - crash: {target: [n1, n2, n3], model: keep-all}
    at: 172.19ms
    for: 12.5ms
  - crash: {target: n1}
    at: 411.411ms
    for: 21ms
  - crash: {target: n3}
    at: 457.221ms
    for: 1.5ms
  - crash: {target: n1, model: keep-prefix}
    at: 574.727ms
    for: 1.35ms
  - crash: {target: [n1, n2, n3]}
    at: 732.28ms
    for: 89.7ms
  - crash: {target: n3, model: keep-sectors}
    at: 926.74ms
    moment: {synced: any}
    for: 2.52ms
  - crash: {target: n1, model: keep-prefix}
    at: 1.07511s
    moment: {synced: any}
    for: 23.6ms
  - crash: {target: n1}
    at: 1.330525s
    moment: {synced: any}
    for: 12.8ms
  - crash: {target: n1, model: keep-subset}
    at: 1.544639s
    moment: {synced: any}
    for: 2.11ms
  - crash: {target: n2}
    at: 1.575155s
    for: 1.78ms
  - crash: {target: n3}
    at: 1.642301s
    for: 19ms
  - crash: {target: n2}
    at: 1.835272s
    for: 67.4ms
  - crash: {target: n1, model: keep-sectors}
    at: 1.922346s
    for: 13.1ms
  - crash: {target: n3, model: torn-tail}
    at: 2.073092s
    for: 28.6ms
  - crash: {target: [n1, n2, n3], model: torn-tail}
    at: 2.162824s
    for: 1.07ms
  - crash: {target: n3}
    at: 2.41666s
    for: 3.88ms
  - crash: {target: n1, model: keep-all}
    at: 2.422836s
    moment: {synced: any}
    for: 10.4ms
  - crash: {target: n2}
    at: 2.673285s
    for: 22.1ms
  - crash: {target: n2}
    at: 2.952506s
    for: 80.8ms
  - crash: {target: [n1, n2, n3]}
    at: 3.100839s
    for: 29ms
  - crash: {target: [n1, n2, n3], model: keep-subset}
    at: 3.382853s
    for: 1.92ms
  - crash: {target: n1, model: keep-sectors}
    at: 3.425417s
    moment: {synced: any}
    for: 20.5ms
workload: drawn
