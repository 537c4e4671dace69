#!/bin/sh
# make conformance: plays random stories on a private PostgreSQL and on the model. See scenarios/manual/conformance.md.
#
#   STORIES=3000   how many                       WITHOUT='advisory upsert all'   statements that the model lacks
#   SEED=1         the seed of the first one      SHRINK=N                        shrink only the first N differences
#   FENCEPOST=     another build as the model     RECORD=yes                      write recorded.stories again
. sim/scripts/steps.sh

if ! postgres=$(postgres_folder) || ! python=$(python_with psycopg2); then
    echo "conformance: this needs Debian's postgresql and python3-psycopg2; make deps installs them" >&2
    exit 2
fi
# shellcheck disable=SC2086 # WITHOUT is a list
exec "$python" -B model/conformance/main.py --fencepost "${FENCEPOST:-$BUILD/fencepost}" --postgres "$postgres" \
    --out "$BUILD/conformance" --stories "${STORIES:-3000}" --seed "${SEED:-1}" --without ${WITHOUT:-} \
    ${SHRINK:+--shrink "$SHRINK"} ${RECORD:+--record model/conformance/recorded.stories}
