# shellcheck shell=sh disable=SC2086
# An unfenced worker. As with pino, the message comes last. Only the first job's line is long.
token=$(redis-cli -h db incr token)
echo "got token $token"
sleep 2
redis-cli -h db set result $token >/dev/null
[ $token = 1 ] && payload=$(head -c $SIZE /dev/zero | tr '\0' x)
echo "{\"token\":$token,\"payload\":\"$payload\",\"msg\":\"completed\"}"
