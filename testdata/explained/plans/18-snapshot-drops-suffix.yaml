version: 1
scenario: raft-snapshot
params: {nodes: 3, clients: 3, keys: 4, ops: 200, reads: log, prevote: false, checkquorum: false, handover: 0s, batch: 64, window: 0, snapshots: 10, chunk: 64, trailing: 0, changes: none, every: 200ms, mix: all, pace: steady, scale: 1, baddisk: false}
seed: 885
calm: true
faults:
  - slow: {target: any, was: n3, by: 7.4ms..12.4ms} # after step 24
    at: 90.972964ms
    for: 3s
workload:
  - {op: c1#1, get: {key: k4}, at: 8.796743ms}
  - {op: c2#1, get: {key: k2}, at: 16.090503ms}
  - {op: c3#1, put: {key: k1}, at: 31.397483ms}
  - {op: c3#2, get: {key: k1}, at: 230.509278ms}
  - {op: c3#3, get: {key: k2}, at: 264.171592ms}
  - {op: c1#2, delete: {key: k2}, at: 266.865627ms}
  - {op: c2#2, get: {key: k3}, at: 273.171197ms}
  - {op: c1#3, get: {key: k4}, at: 321.962368ms}
  - {op: c2#3, cas: {key: k3, value: c1#3}, at: 323.154416ms}
  - {op: c3#4, put: {key: k3}, at: 342.978059ms}
expect: {verdict: violated, properties: {raft.match-is-true: violated}, near: {broken: 1, of: 73, distinct: true}, futures: {broken: 10, of: 287, distinct: true}, seeds: {broken: 1, of: 102, distinct: true, failed: [26], params: {nodes: 5, clients: 3, keys: 4, ops: 200, reads: log, prevote: false, checkquorum: false, handover: 0s, batch: 64, window: 0, snapshots: 10, chunk: 64, trailing: 0, changes: none, every: 200ms, mix: all, pace: steady, scale: 1, baddisk: false}}, tested: [checker, property, witness, races, "operation append", "operation cas", "operation delete", "operation get", "operation put"], original: found.yaml, hash: 76eaa6ae4027792d, build: merged.exe, plan: fb0feb371fadff5d}
