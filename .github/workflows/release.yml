# Publishes a release for a tag vVERSION. Needs the variable WEIR_REPOSITORY, which is the prefix for
# ./weir release, and that registry's secrets REGISTRY_USERNAME and REGISTRY_PASSWORD.
name: Release

on:
  push:
    tags: ["v*"]

permissions: {}

env:
  REPOSITORY: ${{ vars.WEIR_REPOSITORY }}

jobs:
  check:
    name: Check the tag and the settings
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - env:
          HAS_CREDENTIALS: ${{ secrets.REGISTRY_USERNAME != '' && secrets.REGISTRY_PASSWORD != '' }}
        run: |
          fail() { echo "::error::$1"; exit 1; }
          version="$(sed -n 's|^  <version>\(.*\)</version>$|\1|p' pom.xml)"
          [[ $GITHUB_REF_NAME == "v$version" ]] || fail "The tag must be v$version, as in pom.xml. Change the version or the tag."
          [[ $version != *-SNAPSHOT ]] || fail "$version is a snapshot. Set a release version and tag that commit."
          [[ -n $REPOSITORY ]] || fail "Set the variable WEIR_REPOSITORY to a prefix such as registry.example.com/team."
          [[ $HAS_CREDENTIALS == true ]] || fail "Set the secrets REGISTRY_USERNAME and REGISTRY_PASSWORD."

  test:
    needs: check
    permissions:
      contents: read
    uses: ./.github/workflows/test.yml

  build:
    name: Build and push
    needs: test
    runs-on: ubuntu-24.04 # This image has Helm.
    timeout-minutes: 60
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: ./.github/actions/toolchain
      - name: Log in to the registry
        env:
          USERNAME: ${{ secrets.REGISTRY_USERNAME }}
          PASSWORD: ${{ secrets.REGISTRY_PASSWORD }}
        run: docker login "${REPOSITORY%%/*}" --username "$USERNAME" --password-stdin <<<"$PASSWORD"
      - name: Allow the user namespaces in which the startup caches are trained
        run: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
      - env:
          CHARTS: ${{ vars.WEIR_CHART_REPOSITORY }}
        run: ./weir release --repository "$REPOSITORY" ${CHARTS:+--chart-repository "$CHARTS"} --output target/release
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: release
          path: target/release
          if-no-files-found: error
          compression-level: 0
          retention-days: 7

  # A separate job, so that the build and its dependencies can neither sign nor write to the repository.
  publish:
    name: Sign and publish
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    permissions:
      contents: write # to create the release
      id-token: write # for keyless signatures
    steps:
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          name: release
      - uses: sigstore/cosign-installer@6f9f17788090df1f26f669e9d70d6ae9567deba6 # v4.1.2
      - name: Log in to the registry
        env:
          USERNAME: ${{ secrets.REGISTRY_USERNAME }}
          PASSWORD: ${{ secrets.REGISTRY_PASSWORD }}
        run: docker login "${REPOSITORY%%/*}" --username "$USERNAME" --password-stdin <<<"$PASSWORD"
      - name: Sign the images, the chart and the checksums
        run: |
          sha256sum --check SHA256SUMS
          xargs --arg-file references.txt --max-args 1 cosign sign --yes
          for file in references.txt SHA256SUMS; do
            cosign sign-blob --yes --bundle "$file.sigstore.json" "$file"
          done
      - name: Create the release
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          options=(--verify-tag --title "Weir ${GITHUB_REF_NAME#v}")
          [[ $GITHUB_REF_NAME != *-* ]] || options+=(--prerelease)
          changelog="$GITHUB_SERVER_URL/$GH_REPO/blob/$GITHUB_REF_NAME/CHANGELOG.md"
          gh release create "$GITHUB_REF_NAME" "${options[@]}" --notes "Read the [changelog]($changelog) before you upgrade." ./*
