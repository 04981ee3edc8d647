#!/usr/bin/env bash
# Builds and tests the web app. A build does nothing when its inputs have not changed; the tests always run.
#   build.sh build DIR     builds the app into DIR
#   build.sh pictures DIR  bundles the server-side chart renderer and its fonts into DIR
#   build.sh notebook DIR  bundles the server-side notebook document code into DIR
#   build.sh test          runs checks and unit tests; further options are passed to Vitest
#   build.sh install       installs the packages, including test tools
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")"

log() { printf 'web/ui: %s\n' "$*" >&2; }

require_node() {
  if ! command -v node >/dev/null || ! command -v npm >/dev/null; then
    log "Node.js 26 or newer with npm is needed to build the web app and was not found on the PATH."
    log "Install it (macOS: brew install node; any: https://nodejs.org) and run the command again."
    exit 3
  fi
  if ! node -e 'process.exit(parseInt(process.versions.node) >= 26 ? 0 : 1)'; then
    log "Node.js $(node --version) is too old: 26 or newer is needed."
    exit 3
  fi
}

hash_of() { # hashes the names and contents of files and directories
  find "$@" -type f -print0 | LC_ALL=C sort -z | xargs -0 sha256sum | sha256sum | cut -c1-40
}

# A build installs only the production dependencies; test tools are installed when tests run.
install() { # all | build
  local level=$1 wanted stamp=node_modules/.weir-installed have
  wanted="$(hash_of package-lock.json .npmrc)"
  have="$(cat "$stamp" 2>/dev/null || true)"
  if [ "$have" = "$wanted all" ] || [ "$have" = "$wanted $level" ]; then return; fi
  log "installing packages (npm ci)"
  local options=(--no-audit --no-fund --loglevel=error)
  [ "$level" = all ] || options+=(--omit=dev)
  if ! npm ci "${options[@]}" 2>&1 | head -30 >&2; then
    log "npm ci failed. It fetches the packages of package-lock.json: check the network and the npm registry that is configured."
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
    log "building"
    rm -rf dist
    NODE_ENV=production node node_modules/vite/bin/vite.js build --logLevel warn >&2
    node scripts/precompress.mjs dist
    printf '%s' "$inputs" >dist/.inputs
  fi
  if [ "$(cat "$out/.inputs" 2>/dev/null || true)" != "$inputs" ]; then
    rm -rf "$out"
    mkdir -p "$out"
    cp -R dist/. "$out"
    rm "$out"/.packages.json*
  fi
}

pictures() {
  local out=$1 inputs file font fonts=node_modules/@expo-google-fonts
  inputs="$(hash_of src scripts/packages.mjs vite.pictures.config.ts tsconfig.json package-lock.json)"
  if [ "$(cat dist-pictures/.inputs 2>/dev/null || true)" != "$inputs" ]; then
    require_node
    install build
    log "building the report image renderer"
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
  inputs="$(hash_of src/features/notebooks src/features/resources scripts/packages.mjs vite.notebook.config.ts tsconfig.json package-lock.json)"
  if [ "$(cat dist-notebook/.inputs 2>/dev/null || true)" != "$inputs" ]; then
    require_node
    install build
    log "building the notebook document script"
    NODE_ENV=production node node_modules/vite/bin/vite.js build -c vite.notebook.config.ts --logLevel warn >&2
    printf '%s' "$inputs" >dist-notebook/.inputs
  fi
  mkdir -p "$out"
  cmp -s dist-notebook/notebook.js "$out/notebook.js" || cp dist-notebook/notebook.js "$out"
}

run_tests() {
  require_node
  install all
  npm run --silent check
  npm test --silent -- "$@"
}

case "${1:-}" in
  build) build "${2:?directory}" ;;
  pictures) pictures "${2:?directory}" ;;
  notebook) notebook "${2:?directory}" ;;
  install)
    require_node
    install all
    ;;
  test) run_tests "${@:2}" ;;
  *)
    log "usage: build.sh build DIR | pictures DIR | notebook DIR | test | install"
    exit 2
    ;;
esac
