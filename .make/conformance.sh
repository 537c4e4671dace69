#!/bin/sh
# make conformance: plays stories on private servers and on the model. scenarios/manual/safe.md has the results.
#
#   STORIES=3000   random stories on tables       WITHOUT='advisory upsert all'   statements that the model lacks
#   SEED=1         the seed of the first one      SHRINK=N                        shrink only the first N differences
#   FENCEPOST=     another build as the model     RECORD=yes                      write the .stories files again
#   FAILOVERS=30   random stories on replicas     ONLY=tables, failovers, protocols   one of the three parts
#   PROTOCOLS=     only these protocols           FAULTS=sample                   a few faults of each; V=1 shows each
. .make/steps.sh

if ! postgres=$(postgres_folder) || ! redis=$(redis_program) || ! python=$(python_with psycopg2); then
    echo "conformance: this needs Debian's postgresql, redis-tools and python3-psycopg2; make deps installs them" >&2
    exit 2
fi

compare_protocols() (
    [ "$(uname -sm)" = 'Linux x86_64' ] || { echo 'skipped: the protocols: real programs need Linux on x86-64' && exit; }
    . .make/clients.sh
    work=$(mktemp -d) || exit 3
    trap 'rm -rf "$work"' EXIT
    use_clients "$BUILD" "$work"
    cp -R model/conformance/protocols "$work"
    # shellcheck disable=SC2086 # PROTOCOLS is a list
    "$python" -B model/conformance/protocols.py --fencepost "${FENCEPOST:-$BUILD/fencepost}" \
        --folder "$work/protocols" ${FAULTS:+--sample} ${V:+--verbose} ${PROTOCOLS:-}
)

case ${ONLY:-} in
protocols)
    compare_protocols
    exit
    ;;
'') compare_protocols || exit ;;
esac
# shellcheck disable=SC2086 # WITHOUT is a list
exec "$python" -B model/conformance/main.py --fencepost "${FENCEPOST:-$BUILD/fencepost}" --postgres "$postgres" \
    --redis "$redis" --failovers "${FAILOVERS:-30}" ${ONLY:+--only "$ONLY"} \
    --out "$BUILD/conformance" --stories "${STORIES:-3000}" --seed "${SEED:-1}" --without ${WITHOUT:-} \
    ${SHRINK:+--shrink "$SHRINK"} ${RECORD:+--record model/tests/conformance}
