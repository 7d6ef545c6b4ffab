version: 1
scenario: two-holders
params: {latency: "20µs", timeout: 1s, fault_phase: 50s, recovery_phase: 1m40s, long_fault: 1m0s, age: 1m5s, boots: "n1=30 c1=30 c2=30 c3=30"}
seed: 18
semantics: 9
file_system: ext4
start: 1m5.001s
faults:
  - stall: {target: n1, lines: ["main.(*lock).ServeHTTP+1 at distsim/testdata/guestprotocols/lock.go:34", "main.save+4 at distsim/testdata/guestprotocols/main.go:41", "main.syncFolder+4 at distsim/testdata/guestprotocols/main.go:62"]}
    at: 1m5.001s
  - clock_drift: {target: c3, ppm: -50000}
    at: 1m6.613125s
    for: 1.148184s
  - clock_drift: {target: [n1, c1, c2], ppm: 50000}
    at: 1m6.613126s
    for: 1.148184s
  - partition: {groups: [[c3], [n1]]}
    at: 1m6.613134s
    for: 1.148179s
  - clock_drift: {target: c2, ppm: -50000}
    at: 1m7.762215s
    for: 1.193002s
  - clock_drift: {target: [n1, c1, c3], ppm: 50000}
    at: 1m7.762216s
    for: 1.193002s
  - partition: {groups: [[c2], [n1]]}
    at: 1m7.762224s
    for: 1.192997s
  - clock_drift: {target: c2, ppm: -50000}
    at: 1m9.777351s
    for: 1.15561s
  - clock_drift: {target: [n1, c1, c3], ppm: 50000}
    at: 1m9.777352s
    for: 1.15561s
  - partition: {groups: [[c2], [n1]]}
    at: 1m9.77736s
    for: 1.155605s
  - clock_drift: {target: c1, ppm: -50000}
    at: 1m10.992959s
    for: 1.153464s
  - clock_drift: {target: [n1, c2, c3], ppm: 50000}
    at: 1m10.99296s
    for: 1.153464s
  - partition: {groups: [[c1], [n1]]}
    at: 1m10.992968s
    for: 1.153459s
  - clock_drift: {target: c3, ppm: -50000}
    at: 1m13.065724s
    for: 1.195093s
  - clock_drift: {target: [n1, c1, c2], ppm: 50000}
    at: 1m13.065725s
    for: 1.195093s
  - partition: {groups: [[c3], [n1]]}
    at: 1m13.065733s
    for: 1.195088s
  - clock_drift: {target: c2, ppm: -50000}
    at: 1m14.320815s
    for: 1.166357s
  - clock_drift: {target: [n1, c1, c3], ppm: 50000}
    at: 1m14.320816s
    for: 1.166357s
  - partition: {groups: [[c2], [n1]]}
    at: 1m14.320824s
    for: 1.166352s
workload: {c1: 3, c2: 3, c3: 3} # each of these clients is ended after so many operations
