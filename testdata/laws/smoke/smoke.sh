# Asks the worker, and waits for its answer. It has no timeout of its own.
ticket=$(date +%s%N)
answer=$(printf 'rpush requests %s\nblpop %s 3\n' "$ticket" "$ticket" | redis-cli -h redis)
case $answer in
*answered) ;;
*) echo "no answer" && exit 1 ;;
esac
