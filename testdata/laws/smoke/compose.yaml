# A worker in sh answers requests through a list in Redis. The test is only a probe.
x-app: &app
  environment: {BUGS: "$BUGS"}
  depends_on: [redis]
services:
  redis:
    image: redis
    command: redis-server --hz 1
  worker:
    <<: *app
    command: sh worker.sh
    restart: on-failure:9
  smoke:
    <<: *app
    command: sh smoke.sh
    x-sim: {role: probe}
x-sim: {public: [BUGS]}
