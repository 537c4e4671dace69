# shellcheck shell=sh disable=SC2086
# An unfenced leader that loops for ever.
until [ "$(redis-cli -h db set lock $NAME nx ex 10)" = OK ]; do sleep 2; done
token=$(redis-cli -h db incr token); echo "got token $token"
while sleep 2; do
  redis-cli -h db expire lock 10 >/dev/null
  redis-cli -h db set result $token >/dev/null; echo "wrote with token $token"
done
