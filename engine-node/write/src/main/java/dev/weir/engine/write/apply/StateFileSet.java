package dev.weir.engine.write.apply;

import dev.weir.engine.write.file.DataFileWriter;
import dev.weir.engine.write.file.LiveFile;
import dev.weir.engine.write.file.StoredRows;
import dev.weir.engine.write.file.WriteScope;
import dev.weir.engine.write.file.WrittenFile;
import dev.weir.engine.write.table.TableLayout;
import dev.weir.storage.iceberg.StreamStateFiles.Entry;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.DataFiles;
import org.apache.iceberg.FileFormat;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.Schema;
import org.apache.iceberg.types.Types;
import org.apache.iceberg.types.Types.NestedField;

/**
 * The files of one kind in {@link dev.weir.storage.iceberg.StreamStateFiles}, as one commit changes
 * them. A commit adds one file and merges at most one tier of files of similar size, so a row is
 * rewritten a bounded number of times and no commit rewrites all rows. Not thread-safe.
 */
final class StateFileSet {
  /** The first field ID of the columns that are not table columns. Iceberg reserves higher IDs. */
  static final int FIRST_FIELD_ID = Integer.MAX_VALUE - 1_000;

  private static final NestedField EXPIRES =
      NestedField.optional(FIRST_FIELD_ID - 1, "weir_expires", Types.LongType.get());

  /** The number of files that are merged, and the ratio of the row counts of adjacent tiers. */
  private static final int TIER_FILES = 8;

  /**
   * Files from these sizes on are not merged, which bounds the time that a merge adds to a commit.
   */
  private static final long MERGED_ROWS_MAX = 1L << 18;

  private static final long MERGED_BYTES_MAX = 8L << 20;
  private static final int ROW_GROUP_ROWS = 122_880;

  private final TableLayout layout;
  private final NestedField ranked;
  private final long nowMillis;
  private final List<Entry> entries;
  private final Map<Entry, Path> staged = new LinkedHashMap<>();

  /**
   * @param ranked the BIGINT column whose maximum is {@link Entry#highest}
   * @param orderBy the sort order of each file
   */
  StateFileSet(
      List<NestedField> columns,
      NestedField ranked,
      String orderBy,
      List<Entry> stored,
      long nowMillis) {
    Schema schema = new Schema(Stream.concat(columns.stream(), Stream.of(EXPIRES)).toList());
    this.layout =
        new TableLayout(
            schema,
            PartitionSpec.unpartitioned(),
            List.of(),
            List.of(orderBy),
            Long.MAX_VALUE / 2,
            ROW_GROUP_ROWS,
            "V2");
    this.ranked = ranked;
    this.nowMillis = nowMillis;
    this.entries = new ArrayList<>(stored);
    entries.removeIf(file -> file.expires() <= nowMillis);
  }

  List<Entry> entries() {
    return List.copyOf(entries);
  }

  /** Returns the local path of each new file. */
  Map<Entry, Path> staged() {
    return staged;
  }

  void removeIf(Predicate<Entry> obsolete) {
    entries.removeIf(obsolete);
  }

  /** Makes stored files readable through the file cache. The caller must close the result. */
  StoredRows open(WriteScope scope, List<Entry> files) throws IOException {
    String table = scope.table().location();
    return scope.open(
        files.stream().map(file -> new LiveFile(dataFile(file, table), List.of())).toList(),
        layout.schema().columns());
  }

  private static DataFile dataFile(Entry file, String tableLocation) {
    return DataFiles.builder(PartitionSpec.unpartitioned())
        .withPath(file.location(tableLocation))
        .withFormat(FileFormat.PARQUET)
        .withFileSizeInBytes(file.bytes())
        .withRecordCount(file.rows())
        .build();
  }

  /** Returns a query for the unexpired rows of open files. */
  String unexpired(StoredRows rows) {
    return "SELECT * FROM %s WHERE weir_expires > %s".formatted(rows.relation(), nowMillis);
  }

  /** Stages a file with the rows of a query, and merges a tier if one is full. */
  void add(ApplyScope scope, String rows, long retentionMillis)
      throws SQLException, IOException, InterruptedException {
    List<Entry> tier = findFullTier();
    if (!tier.isEmpty()) {
      try (StoredRows merged = open(scope.write(), tier)) {
        write(scope, unexpired(merged));
      }
      entries.removeAll(tier);
    }
    write(
        scope,
        "SELECT *, %s::BIGINT AS weir_expires FROM (%s)"
            .formatted(nowMillis + retentionMillis, rows));
  }

  private List<Entry> findFullTier() {
    return entries.stream()
        .filter(file -> file.rows() < MERGED_ROWS_MAX && file.bytes() < MERGED_BYTES_MAX)
        .collect(Collectors.groupingBy(StateFileSet::tier, TreeMap::new, Collectors.toList()))
        .values()
        .stream()
        .filter(files -> files.size() >= TIER_FILES)
        .findFirst()
        .orElse(List.of());
  }

  private static int tier(Entry file) {
    int tier = 0;
    for (long rows = file.rows(); rows >= TIER_FILES; rows /= TIER_FILES) {
      tier++;
    }
    return tier;
  }

  private void write(ApplyScope scope, String rows) throws SQLException, InterruptedException {
    WriteScope write = scope.write();
    for (WrittenFile file :
        DataFileWriter.write(
            write.run(), scope.connection(), rows, layout, write.work().newPath("state"))) {
      Entry entry =
          new Entry(
              UUID.randomUUID() + ".parquet",
              file.rows(),
              file.bytes(),
              maximum(file, EXPIRES),
              maximum(file, ranked));
      entries.add(entry);
      staged.put(entry, file.path());
    }
  }

  private static long maximum(WrittenFile file, NestedField column) {
    return (Long) Objects.requireNonNull(file.fields().get(column.fieldId()).upper());
  }
}
