services:
  web:
    command: gunicorn --bind 0.0.0.0:8000 web:app
  client:
    command: python check.py buy
    x-sim: {role: client}
  audit:
    command: python check.py audit
    x-sim: {role: audit}
x-sim:
  check: exactly-once
  recovery: 30s
