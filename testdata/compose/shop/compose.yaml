x-app: &app
  build: .
  restart: always
  environment:
    DATABASE_URL: postgres://shop:secret@db/shop?connect_timeout=2&keepalives_idle=5&tcp_user_timeout=10000
    REDIS_URL: redis://redis?socket_timeout=10
  depends_on: [db, redis]

services:
  db:
    image: postgres
    environment: {POSTGRES_USER: shop, POSTGRES_PASSWORD: secret}
    volumes: [./schema.sql:/docker-entrypoint-initdb.d/schema.sql]
  redis:
    image: redis
    command: redis-server --appendonly yes --appendfsync always
  web:
    <<: *app
    ports: ["8000:8000"]
  worker:
    <<: *app
    command: python worker.py
