bugs:
  - {name: no-sync, cause: "command: main/finally_check.py"}
