version: 1
scenario: raft-snapshot
params: {nodes: 3, clients: 3, keys: 4, ops: 200, reads: log, prevote: false, checkquorum: false, handover: 0s, batch: 64, window: 0, snapshots: 10, chunk: 64, trailing: 0, changes: none, every: 200ms, mix: all, pace: steady, scale: 1, baddisk: false}
seed: 2
max_chaos: 4.143939s
calm: true
faults:
  - isolate: {target: n1, clients: true}
    at: 422.399595ms
    for: 3s
workload:
  - {op: c3#1, delete: {key: k1}, at: 3.815435ms}
  - {op: c2#1, put: {key: k1}, at: 7.165729ms}
  - {op: c1#1, get: {key: k4}, at: 8.830766ms}
  - {op: c1#2, get: {key: k3}, at: 269.648781ms}
  - {op: c3#2, get: {key: k1}, at: 285.212586ms}
  - {op: c2#2, get: {key: k2}, at: 301.329817ms}
  - {op: c1#3, get: {key: k3}, at: 307.380376ms}
  - {op: c3#3, get: {key: k4}, at: 311.397852ms}
  - {op: c2#3, cas: {key: k1, expect: c2#1}, at: 328.543728ms}
  - {op: c3#4, put: {key: k4}, at: 359.923768ms}
  - {op: c1#4, put: {key: k4}, at: 376.791594ms}
  - {op: c2#4, get: {key: k1}, at: 390.959496ms}
  - {op: c3#5, append: {key: k3}, at: 407.375372ms}
  - {op: c2#5, get: {key: k4}, at: 418.018233ms}
  - {op: c1#5, get: {key: k3}, at: 435.544486ms}
  - {op: c3#6, get: {key: k1}, at: 453.034749ms}
  - {op: c2#6, delete: {key: k4}, at: 479.087442ms}
  - {op: c1#6, get: {key: k2}, at: 483.565984ms}
  - {op: c3#7, delete: {key: k1}, at: 484.239928ms}
  - {op: c2#7, cas: {key: k3, value: c2#7}, at: 509.952568ms}
  - {op: c1#7, cas: {key: k1, value: c1#7}, at: 524.097966ms}
  - {op: c3#8, put: {key: k1}, at: 554.359095ms}
  - {op: c2#8, delete: {key: k3}, at: 571.143365ms}
  - {op: c1#8, put: {key: k2}, at: 578.43061ms}
  - {op: c3#9, get: {key: k1}, at: 586.014186ms}
  - {op: c1#9, put: {key: k1}, at: 611.133096ms}
  - {op: c2#9, append: {key: k3}, at: 628.350455ms}
  - {op: c3#10, delete: {key: k4}, at: 654.464955ms}
  - {op: c2#10, cas: {key: k4, value: c2#10}, at: 669.093394ms}
  - {op: c1#10, append: {key: k4}, at: 672.632503ms}
  - {op: c3#11, cas: {key: k4, value: c3#11}, at: 678.467327ms}
  - {op: c3#12, get: {key: k1}, at: 713.310471ms}
  - {op: c1#11, get: {key: k4}, at: 715.944559ms}
  - {op: c2#11, get: {key: k4}, at: 720.556742ms}
  - {op: c3#13, get: {key: k1}, at: 755.714015ms}
  - {op: c1#12, delete: {key: k1}, at: 755.911506ms}
  - {op: c2#12, get: {key: k2}, at: 781.253863ms}
  - {op: c3#14, get: {key: k3}, at: 807.491123ms}
  - {op: c1#13, cas: {key: k1, value: c1#13}, at: 809.754287ms}
  - {op: c2#13, get: {key: k3}, at: 817.08016ms}
  - {op: c3#15, delete: {key: k4}, at: 834.631257ms}
  - {op: c1#14, get: {key: k4}, at: 859.305249ms}
  - {op: c2#14, cas: {key: k4, expect: c2#10c1#10}, at: 865.141824ms}
  - {op: c3#16, delete: {key: k1}, at: 877.12328ms}
  - {op: c2#15, get: {key: k3}, at: 896.434526ms}
  - {op: c3#26, put: {key: k1}, at: 1.679406259s}
  - {op: c1#25, get: {key: k4}, at: 1.693377554s}
  - {op: c2#27, get: {key: k1}, at: 1.703341226s}
  - {op: c3#27, put: {key: k1}, at: 1.70694802s}
  - {op: c1#26, get: {key: k1}, at: 1.73435984s}
expect: {verdict: violated, properties: {raft.state-machine-safety: violated}, near: {broken: 1, of: 73, distinct: true}, seeds: {broken: 3, of: 12, distinct: true, failed: [1, 9, 12], params: {nodes: 5, clients: 3, keys: 4, ops: 200, reads: log, prevote: false, checkquorum: false, handover: 0s, batch: 64, window: 0, snapshots: 10, chunk: 64, trailing: 0, changes: none, every: 200ms, mix: all, pace: steady, scale: 1, baddisk: false}}, tested: [checker, property, witness, races, "operation append", "operation cas", "operation delete", "operation get", "operation put"], original: found.yaml, hash: c53d24121ef136a7, build: merged.exe, plan: 7b9d916f30d04e98}
