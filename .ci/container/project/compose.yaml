x-sim: {check: kv}
services:
  db:
    image: postgres
    environment: {POSTGRES_USER: app}
  cache:
    image: redis
    command: redis-server --appendonly yes --appendfsync always
  client:
    command: python3 client.py
    depends_on:
      db: {condition: service_healthy}
      cache: {condition: service_healthy}
    x-sim: {role: client}
