#!/bin/bash
# An echo server that speaks the lockstep protocol itself, with the defect that its argument names.
answer() {
  [[ $1 =~ \"src\":\"([^\"]*)\",\"dest\":\"([^\"]*)\".*\"msg_id\":([0-9]+) ]]
  local from=${BASH_REMATCH[2]} to=${BASH_REMATCH[1]} id=${BASH_REMATCH[3]} body='"type":"init_ok"'
  if [[ $1 =~ \"echo\":(\"[^\"]*\") ]]; then
    body="\"type\":\"echo_ok\",\"echo\":${BASH_REMATCH[1]}"
    echo "handling an echo" >&2
    case $defect in
    exit) exit 3 ;;
    killed) kill -KILL $$ ;;
    no-memory) echo MemoryError >&2; exit 1 ;;
    spin) exec 9>"$file"; echo spinning >&9; while :; do :; done ;;
    long-line) head -c 100000000 /dev/zero | tr '\0' x ;;
    child) exec 9>"$file"; echo forking >&9; tail -f /dev/null 3<&- 4>&- & ;;
    child-and-spin) exec 9>"$file"; tail -f /dev/null 3<&- 4>&- & echo spinning >&9; while :; do :; done ;;
    unrepeatable) echo >>"$file"; body="\"type\":\"echo_ok\",\"echo\":$(wc -l <"$file")" ;;
    esac
  fi
  echo "{\"src\":\"$from\",\"dest\":\"$to\",\"body\":{$body,\"in_reply_to\":$id}}"
}

defect=$1 file=$2 taken=0
while read -r _ _ _ input <&3; do
  while ((taken < input)) && read -r line; do
    taken=$((taken + ${#line} + 1))
    answer "$line"
  done
  echo "idle 0" >&4
done
