# How Weir's command line is started, for the launcher of a clone and that of the archive. They set: root, the folder with
# examples; app, the folder of the application; state, a folder for what makes the next start quick; data, the data
# folder unless the user names another; JAVA_HOME.

# Of every JVM of Weir on a laptop.
jvm_flags=(--add-opens=java.base/java.nio=ALL-UNNAMED --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow
  -Darrow.flight.enable_zero_copy_read=false)

say() { printf '%s\n' "$*" >&2; }

# Start-up is everything here: one compiler tier, the serial collector, a shared class archive made on first use.
cli() {
  local jars=("$app"/lib/main/dev.weir.{cli,client,datadir}-*.jar "$app"/lib/main/info.picocli.picocli-*.jar "$app"/lib/main/com.fasterxml.jackson.core.*.jar
    "$app"/lib/main/dev.weir.{contracts,sql}-*.jar "$app"/lib/main/org.jspecify.*.jar
    "$app"/lib/main/org.apache.commons.commons-{compress,lang3}-*.jar "$app"/lib/main/commons-{codec,io}.*.jar)
  local archive="$state/weir-cli.jsa" memory=256m
  case "${1:-}" in
    backup | restore | diff) # bring a client of S3 or the rules of resources, and write what only their user may read
      jars=("$app"/app/*.jar "$app"/quarkus/generated-bytecode.jar "$app"/lib/main/*.jar "$app"/lib/boot/*.jar)
      archive="$state/weir-backup.jsa" memory=1g
      umask 077
      ;;
  esac
  local typed="$0" # bash has the whole path here when the launcher was found on the PATH
  [ "$typed" != "$(type -P weir || true)" ] || typed=weir
  exec "$JAVA_HOME/bin/java" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:+AutoCreateSharedArchive \
    -XX:SharedArchiveFile="$archive" -Xshare:auto -Xlog:disable -Xlog:all=off -Xmx$memory \
    --sun-misc-unsafe-memory-access=allow \
    -Dstdout.encoding=UTF-8 -Dstderr.encoding=UTF-8 \
    -Dweir.root="$root" -Dweir.app="$app" -Dweir.data.default="$data" -Dweir.launcher="$typed" \
    -Dweir.launch.flags="$(printf '%s\n' "${jvm_flags[@]}")" \
    -cp "$(IFS=:; printf '%s' "${jars[*]}")" dev.weir.cli.WeirCli "$@"
}
