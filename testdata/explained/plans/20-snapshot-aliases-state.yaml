version: 1
scenario: raft-snapshot
params: {nodes: 3, clients: 3, keys: 4, ops: 200, reads: log, prevote: false, checkquorum: false, handover: 0s, batch: 64, window: 0, snapshots: 10, chunk: 64, trailing: 0, changes: none, every: 200ms, mix: all, pace: steady, scale: 1, baddisk: false}
seed: 319
calm: true
faults: []
workload:
  - {op: c1#1, put: {key: k1}, at: 8.088864ms}
  - {op: c2#1, cas: {key: k4, value: c1#1}, at: 22.118106ms}
  - {op: c3#1, put: {key: k4}, at: 33.294228ms}
  - {op: c1#2, get: {key: k1}, at: 242.57564ms}
  - {op: c1#3, put: {key: k1}, at: 299.082563ms}
  - {op: c1#4, get: {key: k2}, at: 355.250363ms}
  - {op: c1#5, get: {key: k3}, at: 408.307182ms}
  - {op: c1#6, get: {key: k4}, at: 445.822859ms}
  - {op: c3#2, get: {key: k3}, at: 492.784636ms}
  - {op: c2#2, cas: {key: k4, expect: c2#1}, at: 495.352827ms}
  - {op: c1#7, put: {key: k2}, at: 505.312935ms}
  - {op: c2#3, put: {key: k4}, at: 543.647606ms}
  - {op: c3#3, cas: {key: k1, value: c2#3}, at: 546.634961ms}
  - {op: c1#8, put: {key: k1}, at: 555.439237ms}
  - {op: c3#4, get: {key: k4}, at: 585.969043ms}
  - {op: c2#4, get: {key: k2}, at: 596.004605ms}
  - {op: c1#9, put: {key: k1}, at: 601.959733ms}
  - {op: c3#5, get: {key: k3}, at: 633.1588ms}
  - {op: c2#5, get: {key: k4}, at: 649.247299ms}
  - {op: c1#10, get: {key: k2}, at: 653.678763ms}
  - {op: c3#6, get: {key: k3}, at: 663.308085ms}
  - {op: c2#6, delete: {key: k4}, at: 688.51353ms}
  - {op: c1#11, get: {key: k3}, at: 697.450954ms}
  - {op: c2#7, get: {key: k2}, at: 720.145503ms}
  - {op: c3#7, get: {key: k1}, at: 738.82016ms}
  - {op: c2#8, get: {key: k4}, at: 748.987565ms}
  - {op: c1#12, cas: {key: k2, expect: c3#7}, at: 759.887645ms}
  - {op: c2#9, append: {key: k4}, at: 779.505062ms}
  - {op: c3#8, get: {key: k4}, at: 782.332673ms}
  - {op: c1#13, put: {key: k2}, at: 824.397428ms}
  - {op: c3#9, put: {key: k2}, at: 825.673564ms}
  - {op: c2#10, delete: {key: k1}, at: 830.621634ms}
  - {op: c1#14, append: {key: k3}, at: 866.495225ms}
  - {op: c2#11, get: {key: k2}, at: 890.246265ms}
  - {op: c3#10, get: {key: k3}, at: 893.368563ms}
  - {op: c1#15, append: {key: k2}, at: 924.363437ms}
  - {op: c2#12, get: {key: k1}, at: 927.692915ms}
  - {op: c3#11, get: {key: k1}, at: 945.025598ms}
  - {op: c1#16, get: {key: k2}, at: 978.490166ms}
  - {op: c2#13, put: {key: k1}, at: 981.847873ms}
  - {op: c1#17, append: {key: k3}, at: 1.013188744s}
expect: {verdict: violated, properties: {raft.state-machine-safety: violated}, causes: ["raft.state-machine-safety: … diverge after applying the same entries"], near: {broken: 1, of: 100, distinct: true}, seeds: {broken: 3, of: 12, distinct: true, failed: [1, 9, 12], params: {nodes: 5, clients: 3, keys: 4, ops: 200, reads: log, prevote: false, checkquorum: false, handover: 0s, batch: 64, window: 0, snapshots: 10, chunk: 64, trailing: 0, changes: none, every: 200ms, mix: all, pace: steady, scale: 1, baddisk: false}}, tested: [checker, property, witness, races, "operation append", "operation cas", "operation delete", "operation get", "operation put"], original: found.yaml, hash: 1df7a1173616a2f5, build: merged.exe, plan: 1935045d76ed550b, seal: 55b8d43b}
