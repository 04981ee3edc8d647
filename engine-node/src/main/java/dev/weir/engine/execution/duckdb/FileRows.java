package dev.weir.engine.execution.duckdb;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.parse.SqlTypeNames;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedTable;
import dev.weir.sql.SqlText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.MetadataColumns;
import org.apache.iceberg.mapping.MappedField;
import org.apache.iceberg.mapping.NameMapping;
import org.apache.iceberg.types.Type.TypeID;
import org.apache.iceberg.types.Types;
import org.apache.iceberg.types.Types.NestedField;
import org.jspecify.annotations.Nullable;

/**
 * Writes what stands in a FROM for the rows of data files that are not deleted, whoever wrote them.
 * Columns are found by Iceberg's field ids; files without ids are read by the table's name mapping,
 * and what they lack is the value of their partition or the column's initial default. Immutable.
 *
 * @param table that the files belong to
 * @param columns to read: of the table, or those in which it keeps the history of its rows
 * @param withFile whether the rows have the path of their file, in the column {@link #FILE}
 * @param fit whether files with ids have the columns by their names and types, so that they need no
 *     mapping
 */
public record FileRows(
    ResolvedTable table,
    List<NestedField> columns,
    boolean withFile,
    Predicate<List<FileRows.Source>> fit) {
  /** The column with the path of a row's file. */
  public static final String FILE = "weir_file";

  /** The SQL engine's names for the number of a file in a scan, and of a row in its file. */
  private static final List<String> NUMBERS = List.of("file_index", "file_row_number");

  /**
   * A data file as the SQL engine finds it.
   *
   * @param file what its manifest says of it
   * @param paths local files with its rows
   * @param names of its columns when it lacks field ids; none: it has them
   * @param deleted path of the file with the numbers of its deleted rows; null: none is deleted
   */
  public record Source(
      DataFile file, List<String> paths, List<String> names, @Nullable String deleted) {}

  /**
   * Files that are read alike.
   *
   * @param fromPartition columns whose values are taken from the partition
   */
  private record Kind(List<String> names, boolean deletes, List<NestedField> fromPartition) {}

  /** The text for these files; at least one. */
  public String of(List<Source> files) {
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
              new Kind(file.names(), file.deleted() != null, fromPartition),
              unseen -> new ArrayList<>())
          .add(file);
    }
    boolean plain =
        kinds.size() == 1
            && kinds.containsKey(new Kind(List.of(), false, List.of()))
            && columns.stream().noneMatch(field -> isHistory(field) || hasNanoseconds(field));
    return plain
        ? read(files)
        : kinds.entrySet().stream()
            .map(kind -> select(kind.getKey(), kind.getValue()))
            .collect(Collectors.joining(" UNION ALL ", "(", ")"));
  }

  private String select(Kind kind, List<Source> files) {
    NameMapping mapping = kind.names().isEmpty() ? null : ParquetNames.mapping(table);
    String selected =
        columns.stream()
            .map(
                field ->
                    (isHistory(field)
                            ? history(field, files, mapping == null)
                            : mapping == null
                                ? identified(field, files, kind)
                                : named(field, files, mapping.find(field.fieldId()), kind.names()))
                        + " AS "
                        + SqlText.name(field.name()))
            .collect(Collectors.joining(", "));
    return "SELECT "
        + selected
        + (withFile ? ", " + FILE : "")
        + " FROM "
        + (mapping == null ? read(files) : read(files, ""))
        + " AS weir_rows"
        + (kind.deletes() ? withoutDeleted(files) : "");
  }

  /** Files with ids. */
  private String read(List<Source> files) {
    return read(
        files, fit.test(files) ? "" : ", schema = " + FieldMapping.of(columns, NestedField::name));
  }

  private String read(List<Source> files, String schema) {
    boolean nan =
        columns.stream()
            .anyMatch(
                field ->
                    files.stream().anyMatch(file -> ManifestFacts.mayHaveNan(file.file(), field)));
    return "read_parquet("
        + SqlText.strings(files.stream().flatMap(file -> file.paths().stream()).toList())
        + schema
        + (nan ? ManifestFacts.CAN_HAVE_NAN : "")
        + ", hive_partitioning = false"
        + (withFile ? ", filename = '" + FILE + "'" : "")
        + ")";
  }

  /** The value of a column in files with ids. */
  private String identified(NestedField field, List<Source> files, Kind kind) {
    return kind.fromPartition().contains(field)
        ? "CAST(" + partitionValues(field, files) + " AS " + SqlTypeNames.of(field.type()) + ")"
        : cut(field, SqlText.name(field.name()));
  }

  /** The value of a column in files without ids. */
  private String named(
      NestedField field, List<Source> files, @Nullable MappedField mapped, List<String> names) {
    String name = ParquetNames.find(table, field, mapped, names);
    String value =
        name != null
            ? cut(field, SqlText.name(name))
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

  private static String cut(NestedField field, String value) {
    if (!hasNanoseconds(field)) {
      return value;
    }
    boolean zoned = ((Types.TimestampNanoType) field.type()).shouldAdjustToUTC();
    return (zoned ? Microseconds.TIMESTAMPTZ : Microseconds.TIMESTAMP).formatted(value);
  }

  private String partitionValues(NestedField field, List<Source> files) {
    return each(
        files,
        file ->
            Objects.requireNonNullElse(
                ManifestFacts.partitionValue(table, file.file(), field),
                FieldMapping.initialDefault(field)));
  }

  /** A value that all rows of a file have, as the SQL engine picks it by the file's number. */
  private static String each(List<Source> files, Function<Source, String> value) {
    return files.stream()
        .flatMap(file -> file.paths().stream().map(path -> value.apply(file)))
        .collect(Collectors.joining(", ", "[", "][weir_rows.file_index::BIGINT + 1]"));
  }

  private static boolean isHistory(NestedField field) {
    return field.fieldId() == MetadataColumns.ROW_ID.fieldId()
        || field.fieldId() == MetadataColumns.LAST_UPDATED_SEQUENCE_NUMBER.fieldId();
  }

  /** What Iceberg says of rows whose file does not: see "Row Lineage" in its specification. */
  private static String history(NestedField field, List<Source> files, boolean stored) {
    boolean id = field.fieldId() == MetadataColumns.ROW_ID.fieldId();
    String inherited =
        "CAST("
            + each(
                files,
                file ->
                    String.valueOf(
                        id ? file.file().firstRowId() : file.file().dataSequenceNumber()))
            + " AS BIGINT)"
            + (id ? " + weir_rows.file_row_number" : "");
    return stored ? "coalesce(" + SqlText.name(field.name()) + ", " + inherited + ")" : inherited;
  }

  /** Both lists are in the same order, so that a file and its deleted rows have the same number. */
  private String withoutDeleted(List<Source> files) {
    for (String name : NUMBERS) {
      if (table.schema().columns().stream().anyMatch(c -> c.name().equalsIgnoreCase(name))) {
        throw new WeirException(
            ErrorCode.STATEMENT_NOT_SUPPORTED,
            "table " + table.name() + " has deleted rows in its data files and a column " + name,
            "Rename the column, or compact the table with the engine that deleted the rows.");
      }
    }
    return " ANTI JOIN read_parquet("
        + SqlText.strings(files.stream().map(Source::deleted).toList())
        + ") AS weir_deleted ON weir_rows.file_index = weir_deleted.file_index"
        + " AND weir_rows.file_row_number = weir_deleted."
        + DeletedRows.ROW;
  }
}
