services:
  redis:
    image: redis
  web:
    command: python3 quotes.py web
    restart: always
  worker:
    command: python3 quotes.py worker
    restart: always
