version: 1
scenario: raft
params: {nodes: 3, clients: 3, keys: 1, ops: 200, partial: false, reads: index, prevote: true, checkquorum: false, handover: 0s, batch: 1, window: 0, snapshots: 0, chunk: 64, trailing: 0, changes: single, every: 30ms, mix: all, pace: steady, scale: 1}
seed: 24
faults: []
workload:
  - {op: c3#1, get: {key: k1}, at: 3.977874ms}
  - {op: c2#1, cas: {key: k1, value: c2#1}, at: 17.127555ms}
  - {op: c1#1, get: {key: k1}, at: 29.488994ms}
  - {op: c3#2, get: {key: k1}, at: 231.103808ms}
  - {op: c3#3, get: {key: k1}, at: 248.11444ms}
  - {op: c1#2, get: {key: k1}, at: 264.680549ms}
  - {op: c2#2, cas: {key: k1, expect: c2#1}, at: 265.57065ms}
  - {op: c3#4, put: {key: k1}, at: 277.00966ms}
  - {op: c2#3, put: {key: k1}, at: 335.185118ms}
  - {op: c3#5, put: {key: k1}, at: 361.732359ms}
  - {op: c2#4, append: {key: k1}, at: 376.464413ms}
  - {op: c3#6, put: {key: k1}, at: 417.964856ms}
  - {op: c2#5, delete: {key: k1}, at: 450.880721ms}
  - {op: c3#7, get: {key: k1}, at: 474.056317ms}
  - {op: c2#6, cas: {key: k1, value: c2#6}, at: 480.560047ms}
  - {op: c2#7, get: {key: k1}, at: 550.378967ms}
  - {op: c2#8, get: {key: k1}, at: 578.065227ms}
  - {op: c1#3, put: {key: k1}, at: 604.009334ms}
  - {op: c2#9, get: {key: k1}, at: 633.923178ms}
  - {op: c1#4, get: {key: k1}, at: 663.866608ms}
  - {op: c1#5, get: {key: k1}, at: 693.367362ms}
  - {op: c1#6, delete: {key: k1}, at: 734.477068ms}
  - {op: c2#10, put: {key: k1}, at: 964.135889ms}
  - {op: c3#8, cas: {key: k1, expect: c1#3}, at: 977.781692ms}
  - {op: c1#7, get: {key: k1}, at: 998.431582ms}
  - {op: c1#8, get: {key: k1}, at: 1.032464535s}
  - {op: c2#11, put: {key: k1}, at: 1.056023208s}
  - {op: c1#9, get: {key: k1}, at: 1.069040272s}
  - {op: c3#9, get: {key: k1}, at: 1.079890499s}
  - {op: c2#12, get: {key: k1}, at: 1.11343685s}
  - {op: c1#10, put: {key: k1}, at: 1.117479641s}
  - {op: c3#10, put: {key: k1}, at: 1.122447261s}
  - {op: c3#11, get: {key: k1}, at: 1.346472973s}
  - {op: c2#13, append: {key: k1}, at: 1.356911095s}
  - {op: c1#11, put: {key: k1}, at: 1.380196036s}
  - {op: c3#12, put: {key: k1}, at: 1.397713222s}
  - {op: c2#14, cas: {key: k1, expect: c2#11}, at: 1.423469186s}
  - {op: c1#12, get: {key: k1}, at: 1.424697514s}
  - {op: c1#13, get: {key: k1}, at: 1.463095064s}
  - {op: c2#15, cas: {key: k1, expect: c3#12}, at: 1.510937491s}
  - {op: c3#13, append: {key: k1}, at: 1.514177254s}
  - {op: c2#16, put: {key: k1}, at: 1.565019541s}
  - {op: c3#14, get: {key: k1}, at: 1.566035177s}
  - {op: c3#15, cas: {key: k1, expect: c2#15c3#13}, at: 1.566035177s}
  - {op: c2#17, get: {key: k1}, at: 1.62344056s}
  - {op: c3#16, get: {key: k1}, at: 1.646100789s}
  - {op: c1#14, get: {key: k1}, at: 1.980146217s}
  - {op: c3#17, put: {key: k1}, at: 1.980553669s}
  - {op: c2#18, cas: {key: k1, expect: c2#16}, at: 1.983171701s}
  - {op: c3#19, put: {key: k1}, at: 2.263262845s}
  - {op: c2#19, get: {key: k1}, at: 2.279696447s}
expect: {verdict: violated, properties: {raft.state-machine-safety: violated}, causes: ["raft.state-machine-safety: … have committed different entries at index … (of terms …)"], near: {broken: 0, of: 100, distinct: true}, seeds: {broken: 3, of: 23, distinct: true, failed: [18, 6, 23], params: {nodes: 3, clients: 3, keys: 1, ops: 200, partial: false, reads: index, prevote: true, checkquorum: false, handover: 0s, batch: 1, window: 0, snapshots: 0, chunk: 64, trailing: 0, changes: single, every: 30ms, mix: all, pace: steady, scale: 1}}, tested: [checker, property, witness, races, "operation append", "operation cas", "operation delete", "operation get", "operation put"], original: found.yaml, hash: 37a47df0ecefb653, build: merged.exe, plan: 2856b84d6f848c21, seal: d53d3597}
