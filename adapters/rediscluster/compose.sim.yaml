x-sim:
  public: [FIRST_TAG, SECOND_TAG, NO_FAILOVER, REDIS_OPTIONS]
  check: set
services:
  client:
    command: python3 -S client.py add
    deploy: {replicas: 2}
    depends_on:
      create: {condition: service_completed_successfully}
    x-sim: {role: client}
  operator:
    command: python3 -S client.py operate
    profiles: [operator]
    x-sim: {role: client}
  audit:
    command: python3 -S client.py audit
    x-sim: {role: audit}
