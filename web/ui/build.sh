#!/usr/bin/env bash
# Builds and tests the web app. A build does nothing when its inputs have not changed; the tests always run.
#   build.sh build DIR   the finished app into DIR
#   build.sh pictures DIR  the chart code as one script for programs without a browser, and its fonts, into DIR
#   build.sh notebook DIR  what reads and writes notebooks together, as one script for the server, into DIR
#   build.sh test        checks and unit tests; with IGNORE_TEST_FAILURES=true a failed test is only reported
#   build.sh install     only the packages, test tools included
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")"

say() { printf 'web/ui: %s\n' "$*" >&2; }

require_node() {
  if ! command -v node >/dev/null || ! command -v npm >/dev/null; then
    say "Node.js 20.19 or newer with npm is needed to build the web app and was not found on the PATH."
    say "Install it (Debian: apt-get install nodejs npm; macOS: brew install node; any: https://nodejs.org) and run the command again."
    exit 3
  fi
  if ! node -e 'const [a, b] = process.versions.node.split("."); process.exit(a > 20 || (a == 20 && b >= 19) ? 0 : 1)'; then
    say "Node.js $(node --version) is too old: 20.19 or newer is needed."
    exit 3
  fi
}

hash_of() { # of the names and contents of files and folders
  find "$@" -type f -print0 | LC_ALL=C sort -z | xargs -0 sha256sum | sha256sum | cut -c1-40
}

# What vite needs is installed for a build; the test tools come only when tests run.
install() { # all | build
  local level=$1 wanted stamp=node_modules/.weir-installed have
  wanted="$(hash_of package-lock.json .npmrc)"
  have="$(cat "$stamp" 2>/dev/null || true)"
  if [ "$have" = "$wanted all" ] || [ "$have" = "$wanted $level" ]; then return; fi
  say "installing packages (npm ci)"
  local options=(--no-audit --no-fund --loglevel=error)
  [ "$level" = all ] || options+=(--omit=dev)
  if ! npm ci "${options[@]}" 2>&1 | head -30 >&2; then
    say "npm ci failed. It fetches the packages of package-lock.json: check the network and the npm registry that is configured."
    exit 4
  fi
  printf '%s %s' "$wanted" "$level" >"$stamp"
}

build() {
  local out=$1 inputs
  inputs="$(hash_of src public scripts index.html vite.config.ts tsconfig.json package-lock.json)"
  if [ "$(cat dist/.inputs 2>/dev/null || true)" != "$inputs" ]; then
    require_node
    install build
    say "building"
    rm -rf dist
    NODE_ENV=production node node_modules/vite/bin/vite.js build --logLevel warn >&2
    node scripts/precompress.mjs dist
    printf '%s' "$inputs" >dist/.inputs
  fi
  if [ "$(cat "$out/.inputs" 2>/dev/null || true)" != "$inputs" ]; then
    rm -rf "$out"
    mkdir -p "$out"
    cp -R dist/. "$out"
  fi
}

pictures() {
  local out=$1 inputs file font fonts=node_modules/@expo-google-fonts
  inputs="$(hash_of src vite.pictures.config.ts tsconfig.json package-lock.json)"
  if [ "$(cat dist-pictures/.inputs 2>/dev/null || true)" != "$inputs" ]; then
    require_node
    install build
    say "building the script that draws pictures"
    NODE_ENV=production node node_modules/vite/bin/vite.js build -c vite.pictures.config.ts --logLevel warn >&2
    cp $fonts/inter/600SemiBold/Inter_600SemiBold.ttf dist-pictures
    # The Open Font License requires its text beside each font.
    for font in "$fonts"/*/400Regular/*_400Regular.ttf; do
      cp "$font" dist-pictures
      cp "${font%/400Regular/*}/LICENSE_FONT" "dist-pictures/$(basename "$font" _400Regular.ttf)_LICENSE"
    done
    printf '%s' "$inputs" >dist-pictures/.inputs
  fi
  mkdir -p "$out"
  for file in dist-pictures/*; do
    cmp -s "$file" "$out/${file##*/}" || cp "$file" "$out"
  done
}

notebook() {
  local out=$1 inputs
  inputs="$(hash_of src/features/notebooks src/features/builder vite.notebook.config.ts tsconfig.json package-lock.json)"
  if [ "$(cat dist-notebook/.inputs 2>/dev/null || true)" != "$inputs" ]; then
    require_node
    install build
    say "building the script that reads notebooks"
    NODE_ENV=production node node_modules/vite/bin/vite.js build -c vite.notebook.config.ts --logLevel warn >&2
    printf '%s' "$inputs" >dist-notebook/.inputs
  fi
  mkdir -p "$out"
  cmp -s dist-notebook/notebook.js "$out/notebook.js" || cp dist-notebook/notebook.js "$out"
}

run_tests() {
  local report=../target/surefire-reports/TEST-ui.xml
  require_node
  install all
  npm run --silent check
  rm -f "$report"
  if ! npm test --silent -- --reporter=default --reporter=junit --outputFile.junit="$report"; then
    # A failure that the report does not show always fails the build.
    [ "${IGNORE_TEST_FAILURES:-}" = true ] && grep -qs '<failure' "$report"
  fi
}

case "${1:-}" in
  build) build "${2:?folder}" ;;
  pictures) pictures "${2:?folder}" ;;
  notebook) notebook "${2:?folder}" ;;
  install)
    require_node
    install all
    ;;
  test) run_tests ;;
  *)
    say "usage: build.sh build DIR | pictures DIR | notebook DIR | test | install"
    exit 2
    ;;
esac
