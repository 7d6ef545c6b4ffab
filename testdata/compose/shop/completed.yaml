services:
  db:
    x-sim: {protect: true}
  redis:
    x-sim: {protect: true}
  web:
    command: gunicorn --bind 0.0.0.0:8000 web:app
    x-sim: {protect: true}
  client:
    command: python check.py buy
    x-sim: {role: client}
  audit:
    command: python check.py audit
    x-sim: {role: audit}
x-sim:
  check: exactly-once
  faults: [crash]
  recovery: 20s
