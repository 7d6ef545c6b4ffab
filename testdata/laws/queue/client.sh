# client.sh submit queues some jobs, and client.sh audit lists the finished ones.
. /recorders/history.sh
redis() { timeout 2 redis-cli -e -2 --json -h redis "$@"; }

if [ "$1" = audit ]; then
  op 0 effects '' null redis lrange done 0 -1
  exit
fi
for n in 1 2 3 4; do
  sleep 0.4
  op 0 submit '' "\"$SIM_NODE.$n\"" redis rpush queue "$SIM_NODE.$n"
done
