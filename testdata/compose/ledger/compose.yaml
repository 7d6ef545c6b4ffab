x-sim:
  check: exactly-once
  faults: [crash]
services:
  redis:
    image: redis
    command: redis-server --appendonly yes --appendfsync always
  api:
    build: .
    command: node server.js
    restart: always
    depends_on: [redis]
  payer:
    command: node check.js pay
    x-sim: {role: client}
  audit:
    command: node check.js audit
    x-sim: {role: audit}
