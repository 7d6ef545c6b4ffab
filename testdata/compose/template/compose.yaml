# A test template of Antithesis. Redis loses acknowledged writes in a power loss, unless FSYNC=always.
services:
  redis:
    image: redis
    command: redis-server --appendonly yes --appendfsync ${FSYNC:-no}
  workload:
    volumes: ["./test:/opt/antithesis/test/v1"]
    depends_on: [redis]
