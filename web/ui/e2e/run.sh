#!/usr/bin/env bash
# Tests the web app in a real Chromium against a running Weir, which must have examples/flights applied.
#   WEIR_URL=http://127.0.0.1:7400 WEIR_TOKEN=… web/ui/e2e/run.sh [FILE…]
#   WEIR_SCREENS=1 also save screenshots in e2e/screens
#   WEIR_CA=FILE   also trust this CA certificate (PEM) in the tests that opt in
#   WEIR_TEST_LOGS=DIR also write the results to DIR, in the format of .ci/runner/log.mjs
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

: "${WEIR_URL:?set WEIR_URL to the URL of Weir, such as http://127.0.0.1:7400}"
: "${WEIR_TOKEN:?set WEIR_TOKEN to the output of ./weir token}"

find_first() { # find_first COMMAND…: prints the path of the first command that exists
  local name
  for name in "$@"; do
    if [ -n "$name" ] && command -v "$name"; then return; fi
  done
  return 1
}

need() { # need PACKAGE COMMAND…: like find_first, but installs the Debian package if running as root
  local package="$1"
  shift
  if find_first "$@"; then return; fi
  if [ "$(id -u)" = 0 ] && command -v apt-get >/dev/null; then
    echo "e2e: installing $package" >&2
    apt-get update -qq >&2 && apt-get install -y -qq --no-install-recommends "$package" >/dev/null
    find_first "$@"
  else
    echo "e2e: needs one of these on the PATH: $* (Debian: apt-get install $package)." >&2
    exit 3
  fi
}

# The headless shell needs a third less CPU time than the full browser.
WEIR_CHROMIUM="$(need chromium-headless-shell "${WEIR_CHROMIUM:-}" chromium-headless-shell chromium chromium-browser google-chrome)"
export WEIR_CHROMIUM WEIR_URL WEIR_TOKEN PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD=1

if [ -n "${WEIR_CA:-}" ]; then
  certutil="$(need libnss3-tools certutil)"
  # Chromium reads trusted CAs from its home directory. Use a temporary home, so that no other program trusts this CA.
  WEIR_TRUST="$(mktemp -d)"
  trap 'rm -rf "$WEIR_TRUST"' EXIT
  mkdir -p "$WEIR_TRUST/.pki/nssdb"
  "$certutil" -N -d "sql:$WEIR_TRUST/.pki/nssdb" --empty-password
  "$certutil" -A -d "sql:$WEIR_TRUST/.pki/nssdb" -n tests -t C,, -i "$WEIR_CA"
  export WEIR_TRUST
fi

./build.sh install
run() {
  local reporters=(--test-reporter=spec --test-reporter-destination=stdout)
  if [ -n "${WEIR_TEST_LOGS:-}" ]; then
    reporters+=(--test-reporter=../../.ci/runner/node-reporter.mjs --test-reporter-destination="$WEIR_TEST_LOGS/${1##*/}.tsv")
  fi
  env -u WEIR_TEST_LOGS node "${reporters[@]}" e2e/all.mjs "$@"
}
if [ "$#" -gt 0 ]; then
  run "$@"
  exit
fi

# This file counts a dashboard's queries, to which another browser would add that of a thumbnail.
exclusive=e2e/compute.e2e.mjs
GLOBIGNORE="$exclusive"

# Run the other files in two parallel halves, because one browser saturates one CPU.
first="$(mktemp)"
status=0
run e2e/[a-c]*.e2e.mjs >"$first" 2>&1 &
run e2e/[!a-c]*.e2e.mjs || status=$?
wait "$!" || status=$?
cat "$first"
rm -f "$first"
run "$exclusive" || status=$?
exit "$status"
