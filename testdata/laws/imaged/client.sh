# client.sh submit adds some jobs to a list, and client.sh audit reads that.
. /recorders/history.sh
redis() { timeout 2 redis-cli -e -2 --json -h redis "$@"; }

if [ "$1" = audit ]; then
  op 0 effects '' null redis lrange jobs 0 -1
  exit
fi
for n in 1 2 3 4; do
  sleep 0.4
  op 0 submit '' "\"$SIM_NODE.$n\"" redis rpush jobs "$SIM_NODE.$n"
done
