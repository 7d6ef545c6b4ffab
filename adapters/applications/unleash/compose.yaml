name: unleash

services:
  db:
    image: localhost/postgres
    restart: unless-stopped
    environment:
      POSTGRES_DB: db
      POSTGRES_PASSWORD: test-password
    volumes:
      - data:/var/lib/postgresql/data
    healthcheck:
      test: pg_isready -U postgres -h 127.0.0.1
      interval: 2s
      timeout: 1m
      retries: 5
      start_period: 10s

  web:
    image: localhost/unleash
    restart: unless-stopped
    deploy: {replicas: 2}
    environment:
      DATABASE_URL: postgres://postgres:test-password@db/db
      DATABASE_SSL: "false"
      LOG_LEVEL: warn
      CHECK_VERSION: "false"
      SEND_TELEMETRY: "false"
      INIT_ADMIN_API_TOKENS: "*:*.test-admin"
      INIT_BACKEND_API_TOKENS: default:development.test-backend
      INIT_FRONTEND_API_TOKENS: default:development.test-frontend
      UNLEASH_ALLOW_LIST_INTEGRATION: hooks
    depends_on:
      db: {condition: service_healthy}
    healthcheck:
      test: wget -q -t 1 -O /dev/null http://localhost:4242/health
      interval: 1s
      timeout: 1m
      retries: 5
      start_period: 15s

  hooks:
    image: localhost/python
    restart: unless-stopped
    command: python /hooks.py
    volumes:
      - ./hooks.py:/hooks.py:ro

  register:
    image: localhost/python
    command: python /register.py
    volumes:
      - ./register.py:/register.py:ro
    depends_on:
      web: {condition: service_healthy}
      hooks: {condition: service_started}

volumes:
  data:
