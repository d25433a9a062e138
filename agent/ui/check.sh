#!/bin/sh
# Type-checks, lints and tests the web UI, then verifies that dist matches the sources.
# The Maven profile `page` runs this script in this directory.
set -e
if ! command -v node >/dev/null || ! command -v npm >/dev/null; then
    echo 'ui: cannot check the web UI because Node or npm is not installed' >&2
    # CI must not pass without these checks.
    [ "${CI-}" != true ] || exit 1
    exit 0
fi
npm ci --no-audit --no-fund
echo "ui: randomized tests use PRAETOR_SEED=${PRAETOR_SEED-1}"
npm run check
rm -rf target/dist
npm run build -- --outDir target/dist
if ! diff -r dist target/dist; then
    echo 'agent/ui/dist is out of date: run npm run build in agent/ui and commit the result' >&2
    exit 1
fi
