# shellcheck shell=sh disable=SC2086
# A leader that steps down only when it has lost its lock.
until [ "$(redis-cli -h db set lock $NAME nx ex 3)" = OK ]; do sleep 1; done
echo elected
while [ "$(redis-cli -h db get lock)" = $NAME ]; do redis-cli -h db expire lock 3 >/dev/null; sleep 1; done
echo demoted
