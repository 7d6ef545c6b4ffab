# The first transfer begins at 1s. Two slow disks stretch it, so that the coordinator crashes
# after it has sent COMMIT PREPARED to east (n1), and before it sends that to west (n2).
version: 1
scenario: postgres-2pc
params: {recovery: abort}
seed: 1
faults:
  - disk_stall: {target: n2}
    at: 900ms
    for: 600ms
  - disk_stall: {target: n1}
    at: 1300ms
    for: 600ms
  - crash: {target: n3}
    at: 1700ms
    for: 2s
