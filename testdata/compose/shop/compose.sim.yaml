x-sim:
  check: exactly-once
services:
  web:
    command: gunicorn --bind 0.0.0.0:8000 web:app
  buyer:
    command: python check.py buy
    x-sim: {role: client}
  audit:
    command: python check.py audit
    x-sim: {role: audit}
