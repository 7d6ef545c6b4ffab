# With REDIS_OPTIONS='--masterauth wrong' no replica syncs, and the audit must fail.
version: 1
semantics: 2
scenario: compose
seed: 1
faults: []
