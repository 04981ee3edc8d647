package dev.weir.engine.federation.parquet;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.federation.ExternalCatalog.TableName;
import dev.weir.storage.ObjectInfo;
import dev.weir.storage.ObjectKeys;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Groups the objects of a listing into tables. A file belongs to the directory before its first
 * partition, or else to its parent, so no file is in two tables. A directory is written with a
 * trailing slash, and the root as the empty string. Not thread-safe.
 */
final class DirectoryLayout {
  private static final String DEFAULT_SCHEMA = "main";

  /** No directory has this table name, because a leading underscore hides a directory. */
  private static final String ROOT_TABLE = "_root";

  private static final Pattern SCHEMA = Pattern.compile("[\\w-]+");
  private static final Pattern PARQUET = Pattern.compile("(?is).*\\.(parquet(\\.\\w+)?|parq|pqt?)");

  /** Hive, Trino and Athena write numbered files without an extension; Spark adds a counter. */
  private static final Pattern NUMBERED = Pattern.compile("[^.\\d]*\\d[^.]*(\\.c\\d{3,})?");

  private static final Pattern NOT_DATA =
      Pattern.compile(
          "(?i)[._].*|.*(\\.(tmp|temp|crc|md5|part|partial|inprogress|_COPYING_)|_\\$folder\\$)");

  /** Keys that show that a log decides which files and rows exist. Group 1 is the directory. */
  private static final Map<String, Pattern> TABLE_FORMATS =
      Map.of(
          "a Delta Lake table",
              Pattern.compile("(|.*?/)(_delta_log/.+|_change_data/.+|deletion_vector_[^/]+\\.bin)"),
          "a Hudi table", Pattern.compile("(|.*?/)\\.hoodie(/.+|_partition_metadata.*)"),
          "an Iceberg table", Pattern.compile("(|.*?/)metadata/[^/]+\\.metadata\\.json(\\.gz)?"),
          "a transactional Hive table",
              Pattern.compile("(|.*?/)(base|(?:delete_)?delta_\\d{7})_\\d{7}(_\\w+)?/.+"),
          "a Paimon table", Pattern.compile("(|.*?/)snapshot/snapshot-\\d+"),
          "a Spark streaming sink", Pattern.compile("(|.*?/)_spark_metadata/.+"));

  /** The subdirectories in which those formats store their logs. */
  static final List<String> LOG_DIRECTORIES =
      List.of("_delta_log/", ".hoodie/", "metadata/", "snapshot/", "_spark_metadata/");

  private final @Nullable String declared;
  private final Map<String, List<ObjectInfo>> files = new TreeMap<>();
  private final Map<String, String> formats = new HashMap<>();

  private DirectoryLayout(@Nullable String declared) {
    this.declared = declared;
  }

  static DirectoryLayout discovered() {
    return new DirectoryLayout(null);
  }

  /** Returns a layout in which all files below a directory, at any depth, form one table. */
  static DirectoryLayout declared(String directory) {
    return new DirectoryLayout(directory);
  }

  static TableName nameOf(String directory) {
    if (directory.isEmpty()) {
      return new TableName(DEFAULT_SCHEMA, ROOT_TABLE);
    }
    String path = directory.substring(0, directory.length() - 1);
    String[] parts = path.split("/", 2);
    return parts.length == 2
            && SCHEMA.matcher(parts[0]).matches()
            && !parts[0].equalsIgnoreCase(DEFAULT_SCHEMA)
        ? new TableName(parts[0], parts[1])
        : new TableName(DEFAULT_SCHEMA, path);
  }

  /**
   * The inverse of {@link #nameOf}.
   *
   * @throws WeirException TABLE_NOT_FOUND for any other spelling of the directory, which would not
   *     have the table's grants and policies
   */
  static String directoryOf(TableName name) {
    if (name.equals(nameOf(""))) {
      return "";
    }
    String schema = name.schema().equals(DEFAULT_SCHEMA) ? "" : name.schema() + "/";
    String directory = schema + name.table() + "/";
    if (!nameOf(directory).equals(name) || !ObjectKeys.isValidPrefix(directory)) {
      throw noFiles(directory);
    }
    return directory;
  }

  /** Returns the directory of the table that a key belongs to. */
  private String tableOf(String key) {
    if (declared != null) {
      return declared;
    }
    StringBuilder directory = new StringBuilder();
    String[] parts = key.split("/", -1);
    for (int i = 0; i < parts.length - 1 && !HivePartitions.isPartition(parts[i]); i++) {
      if (!parts[i].isEmpty()) {
        directory.append(parts[i]).append('/');
      }
    }
    return directory.toString();
  }

  /** Returns whether the names in one of the {@link #directories} show that it is a table. */
  boolean isKnownTable(String directory) {
    return formats.containsKey(directory)
        || files.get(directory).stream().anyMatch(file -> hasName(file, PARQUET));
  }

  Optional<ObjectInfo> findWithoutExtension(String directory) {
    return files.get(directory).stream()
        .filter(file -> hasName(file, NUMBERED) && ObjectKeys.isKey(file.key()))
        .findFirst();
  }

  private static boolean hasName(ObjectInfo object, Pattern name) {
    return name.matcher(object.key().substring(object.key().lastIndexOf('/') + 1)).matches();
  }

  private void detectFormat(String key) {
    TABLE_FORMATS.forEach(
        (format, pattern) -> {
          Matcher marker = pattern.matcher(key);
          if (marker.matches() && !isHidden(marker.group(1))) {
            formats.put(tableOf(marker.group(1)), format);
          }
        });
  }

  void add(ObjectInfo object) {
    String key = object.key();
    detectFormat(key);
    String parent = key.substring(0, key.lastIndexOf('/') + 1);
    String name = key.substring(parent.length());
    if (object.size() == 0
        || name.isEmpty()
        || isHidden(parent)
        || NOT_DATA.matcher(name).matches()) {
      return;
    }
    String table = tableOf(key);
    // In a partition, a file of another format holds rows of the table and must not be skipped.
    if (hasName(object, PARQUET) || hasName(object, NUMBERED) || !table.equals(parent)) {
      files.computeIfAbsent(table, _ -> new ArrayList<>()).add(object);
    }
  }

  /** Returns the directories with data files. A table format's directory hides those inside it. */
  Set<String> directories() {
    Set<String> directories = new TreeSet<>();
    for (String directory : files.keySet()) {
      int end = 0;
      while (end < directory.length() && !formats.containsKey(directory.substring(0, end))) {
        end = directory.indexOf('/', end) + 1;
      }
      directories.add(directory.substring(0, end));
    }
    directories.removeIf(directory -> !ObjectKeys.isValidPrefix(directory));
    return directories;
  }

  /**
   * Returns the data files of a table, in the order of the listing.
   *
   * @throws WeirException STATEMENT_NOT_SUPPORTED for a table format, TABLE_NOT_FOUND if there are
   *     no files, BAD_INPUT_FILE for a key that cannot be requested
   */
  List<ObjectInfo> filesOf(String directory) {
    requirePlain(directory);
    List<ObjectInfo> found = files.get(directory);
    if (found == null) {
      throw noFiles(directory);
    }
    for (ObjectInfo file : found) {
      if (!ObjectKeys.isKey(file.key())) {
        throw new WeirException(
            ErrorCode.BAD_INPUT_FILE,
            "the file " + FileVersion.of(file).displayName() + " has an unsupported name",
            "Remove repeated slashes and control characters, and shorten each part to 255 bytes.");
      }
    }
    return found;
  }

  /** Fails with STATEMENT_NOT_SUPPORTED if the directory holds a table format. */
  private void requirePlain(String directory) {
    requireNoFormat(directory, formats.get(directory));
  }

  /** Like {@link #requirePlain}, given objects of the directory's {@link #LOG_DIRECTORIES}. */
  static void requireNoLog(String directory, List<ObjectInfo> objects) {
    // Relative keys, because the directory itself may be hidden or inside a partition.
    DirectoryLayout layout = discovered();
    objects.forEach(object -> layout.detectFormat(object.key().substring(directory.length())));
    requireNoFormat(directory, layout.formats.get(""));
  }

  private static void requireNoFormat(String directory, @Nullable String format) {
    if (format != null) {
      throw notPlain("the directory /" + directory + " holds " + format);
    }
  }

  /** Like {@link #requirePlain}, for the path of a connection's location, which no key includes. */
  static void requirePlainLocation(String prefix) {
    TABLE_FORMATS.forEach(
        (format, pattern) -> {
          if (pattern.matcher(prefix + "/file").matches()) {
            throw notPlain("the connection's location is inside " + format);
          }
        });
  }

  /** Refuses a partition of a table that starts above the location, whose log is out of reach. */
  static void requireWholeTable(String prefix, String directory) {
    if (HivePartitions.isPartition(prefix.substring(prefix.lastIndexOf('/') + 1))
        && discovered().tableOf(directory).isEmpty()) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          "the connection's location is a partition, so a log above it may have deleted its rows",
          "Connect to the table's directory, and declare the partition in bucket.tables.");
    }
  }

  static WeirException notPlain(String finding) {
    return new WeirException(
        ErrorCode.STATEMENT_NOT_SUPPORTED,
        finding + ", so its Parquet files may hold deleted or uncommitted rows",
        "Connect to an Iceberg REST catalog that has the table, or export it as plain Parquet.");
  }

  private boolean isHidden(String directory) {
    int start = declared == null ? 0 : Math.min(declared.length(), directory.length());
    for (String part : directory.substring(start).split("/", -1)) {
      if (part.startsWith(".") || (part.startsWith("_") && !HivePartitions.isPartition(part))) {
        return true;
      }
    }
    return false;
  }

  private static WeirException noFiles(String directory) {
    return new WeirException(
        ErrorCode.TABLE_NOT_FOUND,
        "the directory /" + directory + " of the connection has no Parquet files",
        "If its files are being rewritten, try again. TEST CONNECTION updates the list of tables.");
  }
}
