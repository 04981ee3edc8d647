package dev.weir.engine.execution.scan;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedTable;
import dev.weir.engine.execution.duckdb.DeleteBitmap;
import dev.weir.engine.execution.duckdb.LiveRowFunction;
import dev.weir.sql.SqlText;
import dev.weir.types.SqlTypeNames;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.MetadataColumns;
import org.apache.iceberg.mapping.MappedField;
import org.apache.iceberg.mapping.NameMapping;
import org.apache.iceberg.types.Type.TypeID;
import org.apache.iceberg.types.Types;
import org.apache.iceberg.types.Types.NestedField;
import org.jspecify.annotations.Nullable;

/**
 * Generates the FROM item that yields the live rows of data files written by any engine. Columns
 * are matched by Iceberg field ID. Files without IDs use the table's name mapping. A missing column
 * gets its partition value or its initial default. Immutable.
 *
 * @param table the table that owns the files
 * @param columns columns to read: table columns or row lineage columns
 * @param withFile whether to add the columns {@link #FILE} and {@link #POSITION}
 * @param matchesSchema tests whether files with IDs already match the table's column names and
 *     types, and so need no mapping
 * @param layouts returns the layout of a file with IDs, or null to use a mapping
 */
public record FileRows(
    ResolvedTable table,
    List<NestedField> columns,
    boolean withFile,
    Predicate<List<FileRows.Source>> matchesSchema,
    Function<FileRows.Source, @Nullable FileLayout> layouts) {
  /** Name of the column that holds the path of a row's file. */
  public static final String FILE = "weir_file";

  /** Name of the column that holds a row's zero-based position in its file. */
  public static final String POSITION = "weir_position";

  /** Each run of one layout is a scan to plan. More runs are read in one scan with a mapping. */
  private static final int LAYOUT_RUNS_MAX = 8;

  /** DuckDB's virtual columns for a file's index in a scan and a row's index in its file. */
  static final List<String> INDEX_COLUMNS = List.of("file_index", "file_row_number");

  /**
   * A data file and the local files that DuckDB reads for it.
   *
   * @param file the manifest entry
   * @param paths local files that hold the rows
   * @param names the file's column names if it lacks field IDs; otherwise empty
   * @param deleted the deleted rows; null if there are none
   * @param firstRows for each path, the position of its first row in the data file
   */
  public record Source(
      DataFile file,
      List<String> paths,
      List<String> names,
      @Nullable DeleteBitmap deleted,
      List<Long> firstRows) {
    /** Creates the source of a data file that is read from one complete local file. */
    public Source(
        DataFile file, List<String> paths, List<String> names, @Nullable DeleteBitmap deleted) {
      this(file, paths, names, deleted, List.of(0L));
    }

    /** Returns the first argument of {@link LiveRowFunction} for this file. */
    public long bitmapHandle() {
      return deleted == null ? DeleteBitmap.NONE : deleted.handle();
    }

    private boolean startsAtFirstRow() {
      return firstRows.equals(List.of(0L));
    }
  }

  /**
   * A FROM item whose rows carry a key.
   *
   * @param files the data files, in the order of their numbers
   */
  public record Keyed(String sql, List<DataFile> files) {}

  /**
   * The properties that data files must have in common to be read in one scan.
   *
   * @param fromPartition columns whose values come from the partition
   * @param layout null for files that need a field ID or name mapping
   */
  private record Kind(
      List<String> names,
      boolean deletes,
      List<NestedField> fromPartition,
      @Nullable FileLayout layout) {}

  private record Scan(Kind kind, List<Source> files) {}

  /** Creates a generator that uses a mapping for all files that do not match the schema. */
  public FileRows(
      ResolvedTable table,
      List<NestedField> columns,
      boolean withFile,
      Predicate<List<Source>> matchesSchema) {
    this(table, columns, withFile, matchesSchema, file -> null);
  }

  /** Returns the FROM item for a non-empty list of files. */
  public String of(List<Source> files) {
    List<Scan> scans = scansOf(files);
    FileLayout layout = scans.getFirst().kind().layout();
    if (scans.size() == 1
        && scans.getFirst().kind().equals(new Kind(List.of(), false, List.of(), layout))
        && !withFile
        && columns.stream().noneMatch(field -> isRowLineage(field) || hasNanoseconds(field))
        && (layout == null || layout.matches(columns))) {
      return read(files, layout == null ? mapped(files, NestedField::name) : unmapped(files));
    }
    return scans.stream()
        .map(scan -> select(scan.kind(), scan.files(), ""))
        .collect(Collectors.joining(" UNION ALL ", "(", ")"));
  }

  /**
   * Like {@link #of}, with an additional column that identifies each row: its file's number times
   * {@code rowsPerFile}, plus its position. Each source must be one complete local file.
   *
   * @param firstNumber the number of the first file
   */
  public Keyed withKeys(List<Source> files, String column, long firstNumber, long rowsPerFile) {
    List<DataFile> numbered = new ArrayList<>();
    StringJoiner sql = new StringJoiner(" UNION ALL ", "(", ")");
    for (Scan scan : scansOf(files)) {
      requireIndexColumns(scan.kind().names());
      String key =
          ", (weir_rows.file_index::BIGINT + %s) * %s + weir_rows.file_row_number AS %s"
              .formatted(firstNumber + numbered.size(), rowsPerFile, SqlText.name(column));
      sql.add(select(scan.kind(), scan.files(), key));
      scan.files().forEach(file -> numbered.add(file.file()));
    }
    return new Keyed(sql.toString(), numbered);
  }

  private List<Scan> scansOf(List<Source> files) {
    Map<Kind, List<Source>> kinds = new LinkedHashMap<>();
    for (Source file : files) {
      List<NestedField> fromPartition =
          file.file().partition().size() == 0
              ? List.of()
              : columns.stream()
                  .filter(field -> ManifestFacts.isOnlyInPartition(table, file.file(), field))
                  .toList();
      kinds
          .computeIfAbsent(
              new Kind(file.names(), file.deleted() != null, fromPartition, null),
              key -> new ArrayList<>())
          .add(file);
    }
    List<Scan> scans = new ArrayList<>();
    kinds.forEach((kind, some) -> scans.addAll(splitByLayout(kind, some)));
    return scans;
  }

  /**
   * Splits files into runs of one layout. Only adjacent files share a run, so that a schema change
   * does not reorder the rows.
   */
  private List<Scan> splitByLayout(Kind kind, List<Source> files) {
    List<Scan> mapped = List.of(new Scan(kind, files));
    if (!kind.names().isEmpty() || files.size() > FileSchemaCache.FILES_MAX) {
      return mapped;
    }
    List<Scan> runs = new ArrayList<>();
    for (Source file : files) {
      Kind exact =
          new Kind(kind.names(), kind.deletes(), kind.fromPartition(), layouts.apply(file));
      if (runs.isEmpty() || !runs.getLast().kind().equals(exact)) {
        runs.add(new Scan(exact, new ArrayList<>()));
      }
      runs.getLast().files().add(file);
    }
    return runs.size() > LAYOUT_RUNS_MAX ? mapped : runs;
  }

  private String select(Kind kind, List<Source> files, String extraColumns) {
    NameMapping mapping = kind.names().isEmpty() ? null : ParquetNames.mapping(table);
    if (kind.deletes() || withFile) {
      requireIndexColumns(kind.names());
    }
    FileLayout layout = kind.layout();
    String selected =
        columns.stream()
            .map(
                field ->
                    (isRowLineage(field)
                            ? rowLineage(field, files, mapping == null)
                            : mapping == null
                                ? columnById(field, files, kind)
                                : columnByName(
                                    field, files, mapping.find(field.fieldId()), kind.names()))
                        + " AS "
                        + SqlText.name(field.name()))
            .collect(Collectors.joining(", "));
    selected +=
        (withFile ? ", " + FILE + ", " + position(files) + " AS " + POSITION : "") + extraColumns;
    String options =
        kind.deletes()
            ? LiveRowFunction.scanOptions(
                files.stream().mapToLong(file -> file.file().recordCount()).sum())
            : "";
    String from =
        layout != null
            ? read(files, unmapped(files) + options)
                + " AS weir_rows"
                + layout.aliases(columns, FileRows::scanName)
            : read(files, (mapping == null ? mapped(files, FileRows::scanName) : "") + options)
                + " AS weir_rows";
    Function<Source, String> handle = file -> file.bitmapHandle() + "::BIGINT";
    return kind.deletes()
        ? LiveRowFunction.select(
            selected,
            columns.stream().map(NestedField::name).toList(),
            from,
            files.size() == 1 ? handle.apply(files.getFirst()) : perFile(files, handle),
            position(files))
        : "SELECT " + selected + " FROM " + from;
  }

  /**
   * Returns the options for files with equal layouts. Only with {@code union_by_name} does DuckDB
   * plan with the statistics of several files; otherwise it assumes that all are as large as the
   * first.
   */
  private static String unmapped(List<Source> files) {
    return files.size() > 1 ? ", union_by_name = true" : "";
  }

  /** Returns the options for files that have field IDs. */
  private String mapped(List<Source> files, Function<NestedField, String> names) {
    boolean renamed = columns.stream().anyMatch(field -> !names.apply(field).equals(field.name()));
    return !renamed && matchesSchema.test(files)
        ? ""
        : ", schema = " + FieldMapping.of(columns, names);
  }

  /** Returns a column's name within a scan, which must not hide one of DuckDB's virtual columns. */
  private static String scanName(NestedField field) {
    return isIndexColumn(field.name()) ? "weir_field_" + field.fieldId() : field.name();
  }

  private static boolean isIndexColumn(String name) {
    return INDEX_COLUMNS.stream().anyMatch(name::equalsIgnoreCase);
  }

  /** Refuses files without field IDs whose columns hide DuckDB's virtual columns. */
  private void requireIndexColumns(List<String> names) {
    for (String name : names) {
      if (isIndexColumn(name)) {
        throw new WeirException(
            ErrorCode.STATEMENT_NOT_SUPPORTED,
            "rows of table "
                + table.name()
                + " cannot be identified: a data file without field IDs has a column with the reserved name "
                + name,
            "Copy the table with CREATE TABLE … AS SELECT, or compact it with the engine that added the file.");
      }
    }
  }

  private String read(List<Source> files, String options) {
    boolean nan =
        columns.stream()
            .anyMatch(
                field ->
                    files.stream().anyMatch(file -> ManifestFacts.mayHaveNan(file.file(), field)));
    return "read_parquet("
        + SqlText.strings(files.stream().flatMap(file -> file.paths().stream()).toList())
        + options
        + (nan ? ManifestFacts.CAN_HAVE_NAN : "")
        + ", hive_partitioning = false"
        + (withFile ? ", filename = '" + FILE + "'" : "")
        + ")";
  }

  /** Returns the expression for a column in files that have field IDs. */
  private String columnById(NestedField field, List<Source> files, Kind kind) {
    FileLayout layout = kind.layout();
    String name = SqlText.name(scanName(field));
    return kind.fromPartition().contains(field)
        ? "CAST(" + partitionValues(field, files) + " AS " + SqlTypeNames.of(field.type()) + ")"
        : truncateNanos(field, layout == null ? name : layout.valueOf(field, name));
  }

  /** Returns the expression for a column in files that lack field IDs. */
  private String columnByName(
      NestedField field, List<Source> files, @Nullable MappedField mapped, List<String> names) {
    String name = ParquetNames.find(table, field, mapped, names);
    String value =
        name != null
            ? truncateNanos(field, SqlText.name(name))
            : files.stream()
                    .anyMatch(
                        file -> ManifestFacts.partitionValue(table, file.file(), field) != null)
                ? partitionValues(field, files)
                : FieldMapping.initialDefault(field);
    return "CAST(" + value + " AS " + SqlTypeNames.of(field.type()) + ")";
  }

  private static boolean hasNanoseconds(NestedField field) {
    return field.type().typeId() == TypeID.TIMESTAMP_NANO;
  }

  private String truncateNanos(NestedField field, String value) {
    if (!hasNanoseconds(field)) {
      return value;
    }
    if (table.foreign() != null && table.foreign().files() != null) {
      return exactMicroseconds(field, value);
    }
    boolean zoned = ((Types.TimestampNanoType) field.type()).shouldAdjustToUTC();
    return (zoned ? Microseconds.TIMESTAMPTZ : Microseconds.TIMESTAMP).formatted(value);
  }

  /** Converts nanoseconds in a Parquet directory, and fails for a value that would change. */
  private String exactMicroseconds(NestedField field, String value) {
    String problem =
        "the column %s of %s has nanoseconds, which a timestamp cannot hold;"
                .formatted(field.name(), table.name())
            + " leave it out, or load the files with COPY";
    return "CASE WHEN epoch_ns(%1$s) %% 1000 <> 0 THEN error(%2$s) ELSE CAST(%1$s AS %3$s) END"
        .formatted(value, SqlText.string(problem), SqlTypeNames.of(field.type()));
  }

  private String partitionValues(NestedField field, List<Source> files) {
    return perFile(
        files,
        file ->
            Objects.requireNonNullElse(
                ManifestFacts.partitionValue(table, file.file(), field),
                FieldMapping.initialDefault(field)));
  }

  /** Returns an expression for a per-file constant, which DuckDB looks up by file index. */
  private static String perFile(List<Source> files, Function<Source, String> value) {
    return perPath(
        files.stream().flatMap(file -> file.paths().stream().map(path -> value.apply(file))));
  }

  private static String perPath(Stream<String> values) {
    return values.collect(Collectors.joining(", ", "[", "][weir_rows.file_index::BIGINT + 1]"));
  }

  /** Returns the expression for a row's position in its data file. */
  private static String position(List<Source> files) {
    return files.stream().allMatch(Source::startsAtFirstRow)
        ? "weir_rows.file_row_number"
        : perPath(files.stream().flatMap(file -> file.firstRows().stream()).map(String::valueOf))
            + " + weir_rows.file_row_number";
  }

  private static boolean isRowLineage(NestedField field) {
    return field.fieldId() == MetadataColumns.ROW_ID.fieldId()
        || field.fieldId() == MetadataColumns.LAST_UPDATED_SEQUENCE_NUMBER.fieldId();
  }

  /**
   * Returns the expression for a row lineage column, inheriting values that the file does not
   * store. See "Row Lineage" in the Iceberg specification.
   */
  private static String rowLineage(NestedField field, List<Source> files, boolean stored) {
    boolean id = field.fieldId() == MetadataColumns.ROW_ID.fieldId();
    String inherited =
        "CAST("
            + perFile(
                files,
                file ->
                    String.valueOf(
                        id ? file.file().firstRowId() : file.file().dataSequenceNumber()))
            + " AS BIGINT)"
            + (id ? " + " + position(files) : "");
    return stored ? "coalesce(" + SqlText.name(field.name()) + ", " + inherited + ")" : inherited;
  }
}
