package dev.weir.operator.warehouse.desired;

/**
 * The commands of the init containers that hand a managed service's data to a new user ID.
 *
 * <p>They run without privileges, so they cannot call chown. They rely on the kubelet, which makes
 * the files group-writable when fsGroup changes. They do nothing while the user is unchanged, and
 * an interrupted run continues at the next start.
 */
final class VolumeOwnership {
  /** The name of the init container. */
  static final String CONTAINER = "ownership";

  /** PostgreSQL must own only its top directory, so the entries move into a new directory. */
  private static final String DATABASE =
      """
      set -e
      cd "$0"
      if [ -d pgdata ] && [ ! -O pgdata ]; then
        [ -w pgdata ] || { echo "pgdata belongs to another user; change fsGroup together with runAsUser" >&2; exit 1; }
        mv pgdata pgdata.old
      fi
      if [ -d pgdata.old ]; then
        mkdir -p -m 700 pgdata
        for file in pgdata.old/*; do [ ! -e "$file" ] || mv "$file" pgdata/; done
        rmdir pgdata.old
      fi
      """;

  /**
   * MinIO opens files with O_NOATIME, which only their owner may do, so each file is replaced by a
   * copy.
   */
  private static final String STORAGE =
      """
      set -e
      cd "$0"
      work=.minio.sys/ownership
      own() {
        for file in "$1"/* "$1"/.[!.]* "$1"/..?*; do
          if [ -d "$file" ]; then
            own "$file"
          elif [ -f "$file" ] && [ ! -O "$file" ]; then
            cp "$file" $work/copy
            sync $work/copy
            mv -f $work/copy "$file"
          fi
        done
      }
      if [ -d $work ] || { [ -f .minio.sys/format.json ] && [ ! -O .minio.sys/format.json ]; }; then
        [ -w .minio.sys ] || { echo "the data belongs to another user; change fsGroup together with runAsUser" >&2; exit 1; }
        rm -f $work/copy
        mkdir -p $work
        own .
        rmdir $work
      fi
      """;

  private VolumeOwnership() {}

  static String[] ofDatabase(String volume) {
    return new String[] {"sh", "-c", DATABASE, volume};
  }

  static String[] ofStorage(String volume) {
    return new String[] {"sh", "-c", STORAGE, volume};
  }
}
