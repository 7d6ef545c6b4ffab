# Moves each job from "queue" to "working", and from there to "done".
has() { case " $BUGS " in *" $1 "*) ;; *) false ;; esac; }
redis() { timeout 65 redis-cli -e -h redis "$@"; }

# Prints the job that an earlier attempt has left, or else waits for a new one.
take() {
  if ! has no-recovery; then
    left=$(redis lindex working 0) || return
    [ -n "$left" ] && echo "$left" && return
  fi
  redis blmove queue working left right 60
}

# Finishes a job in one step, which has no effect if it is repeated.
finish() {
  if has two-steps; then
    redis rpush done "$1" && redis lrem working 1 "$1"
  else
    redis eval 'if redis.call("lrem", KEYS[1], 1, ARGV[1]) > 0 then redis.call("rpush", KEYS[2], ARGV[1]) end' 2 working done "$1"
  fi
}

while true; do
  if ! job=$(take); then
    sleep 2
  elif [ -n "$job" ]; then
    finish "$job" >/dev/null || sleep 2
  fi
done
