bugs:
  - {name: no-sync, cause: "command: main/finally_check.py", exempt: "only the check itself knows which ids were acknowledged"}
