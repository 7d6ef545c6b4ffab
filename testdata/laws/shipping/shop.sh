# shop.sh submit queues some orders, shop.sh work ships them, and shop.sh audit lists the shipments.
. /recorders/history.sh
has() { case " $BUGS " in *" $1 "*) ;; *) false ;; esac; }
sql() { timeout 5 psql -XqAt "$@"; }

# Moves the orders in one transaction.
ship() {
  if has two-steps; then
    sql -c 'INSERT INTO shipments SELECT id FROM queue RETURNING id' | while read -r id; do
      sleep 0.3
      sql -c "DELETE FROM queue WHERE id = '$id'"
    done
  else
    sql -c 'WITH taken AS (DELETE FROM queue RETURNING id) INSERT INTO shipments SELECT id FROM taken'
  fi
}

case $1 in
  submit)
    durable=on
    has async-commit && durable=off
    for n in 1 2 3 4; do
      sleep 0.4
      op 0 submit '' "\"$SIM_NODE.$n\"" sql -c "SET synchronous_commit = $durable" -c "INSERT INTO queue VALUES ('$SIM_NODE.$n')"
    done
    ;;
  work)
    while true; do
      ship
      sleep 5
    done
    ;;
  audit) op 0 effects '' null sql -c "SELECT coalesce(json_agg(id), '[]') FROM shipments" ;;
esac
