# A Redis Cluster of three primaries and three replicas. README.md says what the test checks.
x-node: &node
  image: redis:${FIRST_TAG:-latest}
  command: >
    redis-server --cluster-enabled yes --cluster-node-timeout 1000
    --cluster-replica-no-failover ${NO_FAILOVER:-no} --appendonly yes --appendfsync always ${REDIS_OPTIONS:-}

# These begin as replicas, and so are the first to get a new version in a rolling upgrade.
x-second: &second
  <<: *node
  image: redis:${SECOND_TAG:-latest}

services:
  redis1: *node
  redis2: *node
  redis3: *node
  redis4: *second
  redis5: *second
  redis6: *second
  create:
    image: redis
    command: >
      redis-cli --cluster create redis1:6379 redis2:6379 redis3:6379 redis4:6379 redis5:6379 redis6:6379
      --cluster-replicas 1 --cluster-yes
    depends_on: [redis1, redis2, redis3, redis4, redis5, redis6]
