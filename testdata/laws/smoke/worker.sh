# Answers each request in the list that its ticket names.
redis() { timeout 65 redis-cli -e -h redis "$@"; }

case $BUGS in
*needs-redis*) redis ping >/dev/null || exit 1 ;;
esac

while true; do
  if ticket=$(redis blmove requests taken left right 60); then
    [ -z "$ticket" ] || redis rpush "$ticket" answered >/dev/null
  elif [ "$BUGS" != "${BUGS#*gives-up}" ]; then
    echo "damage done"
    sleep 100000
  else
    sleep 10
  fi
done
