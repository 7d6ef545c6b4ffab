version: 1
scenario: raft-snapshot
params: {nodes: 3, clients: 3, keys: 4, ops: 200, reads: log, prevote: false, checkquorum: false, handover: 0s, batch: 64, window: 0, snapshots: 10, chunk: 64, trailing: 0, changes: none, every: 200ms, mix: all, pace: steady, scale: 1, baddisk: false}
seed: 1
calm: true
faults:
  - partition: {target: minority, with: leader, was: n1}
    at: 450ms
    for: 1.1s
workload:
  - {op: c1#1, put: {key: k3}, at: 26.837077ms}
  - {op: c2#1, get: {key: k3}, at: 27.948644ms}
  - {op: c3#1, get: {key: k4}, at: 33.574286ms}
  - {op: c1#2, get: {key: k3}, at: 237.04466ms}
  - {op: c2#2, put: {key: k1}, at: 251.568515ms}
  - {op: c3#2, put: {key: k1}, at: 258.717196ms}
  - {op: c2#3, get: {key: k3}, at: 280.729679ms}
  - {op: c1#3, get: {key: k4}, at: 284.880419ms}
  - {op: c3#3, get: {key: k4}, at: 307.510503ms}
  - {op: c1#4, put: {key: k4}, at: 336.061266ms}
  - {op: c2#4, get: {key: k3}, at: 343.336497ms}
  - {op: c3#4, get: {key: k1}, at: 362.128143ms}
  - {op: c2#5, get: {key: k4}, at: 380.101533ms}
  - {op: c1#5, get: {key: k1}, at: 381.307682ms}
  - {op: c2#6, put: {key: k4}, at: 411.953657ms}
  - {op: c3#5, cas: {key: k2, value: c3#5}, at: 421.321301ms}
  - {op: c1#6, get: {key: k2}, at: 455.221826ms}
  - {op: c2#7, append: {key: k3}, at: 469.122698ms}
  - {op: c3#6, get: {key: k4}, at: 479.43562ms}
  - {op: c1#7, get: {key: k2}, at: 809.818154ms}
  - {op: c3#7, append: {key: k1}, at: 819.41494ms}
  - {op: c2#8, get: {key: k2}, at: 820.954777ms}
  - {op: c1#8, get: {key: k2}, at: 854.390576ms}
  - {op: c3#8, get: {key: k1}, at: 875.495877ms}
  - {op: c2#9, get: {key: k3}, at: 880.262296ms}
  - {op: c1#9, get: {key: k1}, at: 896.779284ms}
  - {op: c2#10, cas: {key: k4, expect: c2#6}, at: 913.917225ms}
  - {op: c3#9, get: {key: k1}, at: 921.261148ms}
  - {op: c1#10, get: {key: k2}, at: 944.400183ms}
  - {op: c2#11, put: {key: k2}, at: 969.235105ms}
  - {op: c3#10, delete: {key: k4}, at: 984.253343ms}
  - {op: c2#12, put: {key: k1}, at: 995.666053ms}
  - {op: c1#11, put: {key: k1}, at: 1.004230587s}
  - {op: c3#11, put: {key: k3}, at: 1.027059977s}
  - {op: c1#12, cas: {key: k3, expect: c1#1}, at: 1.033919805s}
  - {op: c2#13, put: {key: k1}, at: 1.049580298s}
  - {op: c3#12, put: {key: k1}, at: 1.065497217s}
  - {op: c1#13, get: {key: k4}, at: 1.06965144s}
  - {op: c1#14, get: {key: k1}, at: 1.097305145s}
  - {op: c3#13, get: {key: k4}, at: 1.099876771s}
  - {op: c2#14, put: {key: k3}, at: 1.108003544s}
  - {op: c3#14, cas: {key: k1, expect: c3#12}, at: 1.139570316s}
  - {op: c2#15, put: {key: k2}, at: 1.147860603s}
  - {op: c1#15, put: {key: k2}, at: 1.16068567s}
  - {op: c2#16, delete: {key: k4}, at: 1.182548911s}
  - {op: c1#16, get: {key: k2}, at: 1.193225788s}
  - {op: c3#15, get: {key: k1}, at: 1.195553222s}
  - {op: c2#17, append: {key: k2}, at: 1.233016804s}
  - {op: c3#16, put: {key: k1}, at: 1.238992719s}
  - {op: c1#17, cas: {key: k4, value: c1#17}, at: 1.241334333s}
  - {op: c3#17, put: {key: k3}, at: 1.275066054s}
  - {op: c2#18, put: {key: k4}, at: 1.293036135s}
  - {op: c3#18, get: {key: k2}, at: 1.301721045s}
  - {op: c1#18, delete: {key: k1}, at: 1.304368684s}
  - {op: c2#19, get: {key: k1}, at: 1.335556393s}
  - {op: c3#19, get: {key: k1}, at: 1.356216877s}
  - {op: c1#19, get: {key: k2}, at: 1.361452944s}
  - {op: c2#20, get: {key: k4}, at: 1.389728166s}
  - {op: c1#20, append: {key: k2}, at: 1.410492397s}
  - {op: c3#20, delete: {key: k3}, at: 1.411179898s}
  - {op: c2#21, get: {key: k2}, at: 1.420951802s}
  - {op: c1#21, get: {key: k2}, at: 1.44685908s}
  - {op: c2#22, get: {key: k4}, at: 1.464591405s}
  - {op: c3#21, cas: {key: k3, value: c3#21}, at: 1.477282341s}
  - {op: c1#22, put: {key: k3}, at: 1.507139329s}
  - {op: c3#22, put: {key: k4}, at: 1.51063201s}
  - {op: c2#23, cas: {key: k3, expect: c2#14}, at: 1.516148991s}
  - {op: c2#24, put: {key: k2}, at: 1.563877041s}
  - {op: c1#23, put: {key: k1}, at: 1.566447816s}
  - {op: c3#23, get: {key: k4}, at: 1.575822992s}
expect: {verdict: violated, properties: {raft.state-machine-safety: violated}, near: {broken: 5, of: 100, distinct: true}, seeds: {broken: 3, of: 12, distinct: true, failed: [1, 9, 12], params: {nodes: 5, clients: 3, keys: 4, ops: 200, reads: log, prevote: false, checkquorum: false, handover: 0s, batch: 64, window: 0, snapshots: 10, chunk: 64, trailing: 0, changes: none, every: 200ms, mix: all, pace: steady, scale: 1, baddisk: false}}, tested: [checker, property, witness, races, "operation append", "operation cas", "operation delete", "operation get", "operation put"], original: found.yaml, hash: f6a7898f33ccdb2d, build: merged.exe, plan: d9038a4261e49d05}
