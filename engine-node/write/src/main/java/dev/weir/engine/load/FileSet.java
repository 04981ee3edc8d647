package dev.weir.engine.load;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.upload.FileOption;
import dev.weir.contracts.upload.FilePreview.FileNote;
import dev.weir.engine.write.source.DuplicateKey;
import dev.weir.engine.write.source.MappedSource;
import dev.weir.engine.write.source.WriteSource;
import dev.weir.engine.write.table.TableLayout;
import dev.weir.formats.RowFile;
import dev.weir.types.SqlType;
import dev.weir.types.SqlTypeNames;
import dev.weir.types.TargetColumn;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.iceberg.types.Types;
import org.jspecify.annotations.Nullable;

/** The open files of one load and their combined schema. Not thread-safe. */
final class FileSet {
  private static final String TEXT = "VARCHAR";

  /** Maximum number of warnings shown for one load; further warnings are only counted. */
  private static final int NOTES_MAX = 50;

  /** Maximum number of row positions (file and line) listed in a duplicate key error. */
  private static final int PLACES_MAX = 2;

  private record Member(
      LoadFile file, InputFileReader reader, List<Map.Entry<String, String>> columns) {}

  /** A column of one file. */
  private record Occurrence(Member member, int index) {
    String type() {
      return member.columns().get(index).getValue();
    }

    boolean hasValues() {
      RowFile rows = member.reader().rowFile();
      return rows == null || rows.hasValues(index);
    }
  }

  private final InputFileReaderFactory readers;
  private final LoadOptions options;
  private final @Nullable String table;
  private final List<Member> members;
  private final List<String> schemaNotes = new ArrayList<>();
  private final FileSetNotes sharedNotes;
  private final List<UnionSource.Part> parts = new ArrayList<>();
  private boolean inferred;

  private FileSet(
      InputFileReaderFactory readers,
      LoadOptions options,
      @Nullable String table,
      List<Member> members,
      FileSetNotes sharedNotes) {
    this.sharedNotes = sharedNotes;
    this.readers = readers;
    this.options = options;
    this.table = table;
    this.members = members;
  }

  /**
   * @param table see {@link TargetColumn#table}
   * @param known the expected column names, in lower case
   * @throws WeirException if a file cannot be opened; with several files, the message names the
   *     file
   */
  static FileSet open(
      LoadInput input,
      InputFileReaderFactory readers,
      LoadOptions options,
      @Nullable String table,
      Set<String> known,
      RejectReport rejects)
      throws InterruptedException {
    List<LoadFile> files = input.files();
    List<InputFileReader> opened = new ArrayList<>();
    FileSetNotes notes = new FileSetNotes();
    LoadOptions.Format first = null;
    for (LoadFile file : files) {
      LoadOptions.Format format =
          file.attempt(() -> FileFormatDetector.of(file.path(), file.name(), options));
      first = first == null ? format : first;
      if (format != first) {
        notes.add(
            file,
            "the format is %s, but that of %s is %s"
                .formatted(format, files.getFirst().name(), first));
      }
      opened.add(
          file.attempt(() -> readers.open(file.path(), format, options, known, rejects.of(file))));
    }
    List<RowFile> texts =
        opened.stream().map(InputFileReader::rowFile).filter(Objects::nonNull).toList();
    List<Member> members = new ArrayList<>();
    for (int i = 0; i < files.size(); i++) {
      InputFileReader reader = opened.get(i);
      members.add(new Member(files.get(i), reader, files.get(i).attempt(reader::columns)));
    }
    texts.forEach(text -> text.useSiblings(texts));
    FileSet set = new FileSet(readers, options, table, members, notes);
    set.schemaNotes.addAll(input.notes());
    return set;
  }

  boolean hasRows() {
    return members.stream().anyMatch(member -> member.reader().hasRows());
  }

  /**
   * Infers the columns of a new table: the union of all files' columns by name, with types that fit
   * every file, followed by the columns of partition directories.
   */
  List<Map.Entry<String, String>> inferColumns() throws SQLException, InterruptedException {
    inferred = true;
    List<Map.Entry<String, String>> columns = new ArrayList<>(inferFileColumns());
    Map<String, List<PartitionValues.Value>> partitions =
        members.stream()
            .flatMap(member -> options.partitionValues(member.file()).stream())
            .collect(
                Collectors.groupingBy(
                    PartitionValues.Value::key, LinkedHashMap::new, Collectors.toList()));
    columns.forEach(column -> partitions.remove(column.getKey().toLowerCase(Locale.ROOT)));
    for (List<PartitionValues.Value> values : partitions.values()) {
      String name = values.getFirst().column();
      columns.add(Map.entry(name, PartitionValues.inferType(values)));
      schemaNotes.add(
          "The column %s was added for the directories %s=…. To omit it, specify %s."
              .formatted(name, name, FileOption.HIVE_PARTITIONING.with("false", options.tool())));
    }
    return columns;
  }

  private List<Map.Entry<String, String>> inferFileColumns()
      throws SQLException, InterruptedException {
    if (members.size() == 1) {
      return members.getFirst().columns();
    }
    Map<String, List<Occurrence>> byName = new LinkedHashMap<>();
    for (Member member : members) {
      addColumns(member, byName);
    }
    List<Map.Entry<String, String>> columns = new ArrayList<>();
    for (List<Occurrence> occurrences : byName.values()) {
      Occurrence first = occurrences.getFirst();
      String name = first.member().columns().get(first.index()).getKey();
      columns.add(Map.entry(name, commonType(name, occurrences)));
    }
    return columns;
  }

  private void addColumns(Member member, Map<String, List<Occurrence>> byName) {
    List<String> before = List.copyOf(byName.keySet());
    List<String> names =
        member.columns().stream().map(column -> column.getKey().toLowerCase(Locale.ROOT)).toList();
    if (!member.reader().isNamed() && names.size() == before.size()) {
      names = before;
    }
    if (!before.isEmpty() && names.stream().noneMatch(byName::containsKey)) {
      throw new WeirException(
          ErrorCode.BAD_INPUT_FILE,
          member.file().label() + "the file has none of the columns " + String.join(", ", before),
          "Nothing was loaded. Give the files the same header, or load them separately.");
    }
    for (int i = 0; i < names.size(); i++) {
      byName
          .computeIfAbsent(names.get(i), name -> new ArrayList<>())
          .add(new Occurrence(member, i));
    }
  }

  private String commonType(String name, List<Occurrence> all)
      throws SQLException, InterruptedException {
    List<Occurrence> filled = all.stream().filter(Occurrence::hasValues).toList();
    List<String> types = filled.stream().map(Occurrence::type).distinct().toList();
    if (types.size() <= 1) {
      return types.isEmpty() ? TEXT : types.getFirst();
    }
    if (types.stream().map(FileSet::family).distinct().count() > 1) {
      warnAboutTextFallback(name, filled);
      return TEXT;
    }
    if (types.contains("FLOAT") || types.contains("DOUBLE")) {
      return "DOUBLE";
    }
    String union =
        types.stream()
            .map(type -> "SELECT CAST(NULL AS " + type + ")")
            .collect(Collectors.joining(" UNION ALL "));
    return MappedSource.describe(readers.run(), readers.connection(), union).getFirst().getValue();
  }

  /**
   * Returns the family of a SQL type. Columns whose types are in the same family can be merged
   * across files without falling back to VARCHAR.
   */
  private static String family(String type) {
    if (type.endsWith("]")) {
      return "list";
    }
    if (SqlType.of(type).isNumber()) {
      return "number";
    }
    return SqlType.of(type).hasDate() ? "timestamp" : type.replaceFirst("(?s)\\(.*", "");
  }

  private void warnAboutTextFallback(String name, List<Occurrence> filled) {
    Occurrence typed =
        filled.stream().filter(each -> !each.type().equals(TEXT)).findFirst().orElseThrow();
    Occurrence other =
        filled.stream()
            .filter(each -> !family(each.type()).equals(family(typed.type())))
            .findFirst()
            .orElseThrow();
    String typedFile = typed.member().file().name();
    String label = other.member().file().label();
    RowFile rows = other.member().reader().rowFile();
    if (rows == null) {
      schemaNotes.add(
          "%sthe column %s is %s, but %s in %s, so it becomes text. To choose its type, create the"
                  .formatted(label, name, other.type(), typed.type(), typedFile)
              + " table first.");
      return;
    }
    FileNote note = rows.explainText(other.index(), typed.type(), typedFile);
    if (note != null) {
      schemaNotes.add(label + note.message());
    }
  }

  /**
   * Returns the rows of all files, converted to the table's columns.
   *
   * @param firstKey the generated key of the first row
   */
  WriteSource source(TableLayout layout, long firstKey, Path staging) throws InterruptedException {
    String generated =
        options.generateKey() == null ? null : layout.column(options.generateKey()).name();
    List<TableMapping> mappings = map(layout);
    long nextKey = firstKey;
    for (Member member : members) {
      long key = nextKey;
      LoadFile file = member.file();
      TableMapping mapping = mappings.get(parts.size());
      parts.add(
          new UnionSource.Part(
              file, file.attempt(() -> source(member, mapping, layout, generated, key, staging))));
      if (generated != null && parts.size() < members.size()) {
        nextKey += file.attempt(member.reader()::countRows);
      }
    }
    return parts.size() == 1 && parts.getFirst().file().label().isEmpty()
        ? parts.getFirst().source()
        : new UnionSource(List.copyOf(parts), options.replaceRows());
  }

  /** Maps each file to the table, and warns about columns that only some of the files fill. */
  private List<TableMapping> map(TableLayout layout) throws InterruptedException {
    List<TableMapping> mappings = new ArrayList<>();
    for (Member member : members) {
      LoadFile file = member.file();
      List<String> names = member.columns().stream().map(Map.Entry::getKey).toList();
      boolean named = member.reader().isNamed();
      mappings.add(
          file.attempt(
              () -> TableMapping.of(file, names, named, options, table, layout, sharedNotes)));
    }
    Set<String> filled = new TreeSet<>();
    mappings.forEach(mapping -> filled.addAll(mapping.columns()));
    for (int i = 0; i < members.size(); i++) {
      Set<String> own = mappings.get(i).columns();
      for (String column : filled) {
        if (!own.contains(column) && members.get(i).reader().hasRows()) {
          if (options.replaceRows() && !layout.keyColumns().isEmpty()) {
            throw new WeirException(
                ErrorCode.BAD_INPUT_FILE,
                members.get(i).file().label()
                    + "there is no column "
                    + column
                    + ", but another file has it",
                "Nothing was loaded. Files that replace rows need the same columns; load them separately.");
          }
          sharedNotes.add(
              members.get(i).file(),
              "there is no column %s, so it is %s in the rows of this file"
                  .formatted(column, inferred ? "NULL" : "NULL or its default"));
        }
      }
    }
    return mappings;
  }

  private FileSource source(
      Member member,
      TableMapping mapping,
      TableLayout layout,
      @Nullable String generated,
      long firstKey,
      Path staging)
      throws SQLException, InterruptedException {
    InputFileReader reader = member.reader();
    Map<String, Types.NestedField> matched = mapping.fromFile();
    Map<String, MappedSource.Column> columns = new LinkedHashMap<>(mapping.fromDirectories());
    columns.putAll(
        FileColumnMapping.expressions(matched, member.columns(), reader, generated, firstKey));
    if (inferred) {
      reader.markTypesInferred();
    }
    RowFile rows = reader.rowFile();
    if (rows != null) {
      rows.useTargets(name -> new TargetColumn(table, matched.get(name).name()));
    }
    return new FileSource(
        readers.connection(),
        reader,
        name -> matched.containsKey(name) ? SqlTypeNames.of(matched.get(name).type()) : null,
        columns,
        generated != null && layout.keyColumns().equals(List.of(generated)),
        table,
        member.file().path(),
        staging);
  }

  /**
   * Adds the file names and line numbers of the offending rows to a duplicate key error. Returns
   * any other failure unchanged. Must be called before the result of {@link #source} is closed.
   */
  WeirException locate(WeirException failure, TableLayout layout) throws InterruptedException {
    if (!(failure.getCause() instanceof DuplicateKey.Found found)) {
      return failure;
    }
    List<String> places = new ArrayList<>();
    try {
      for (int i = 0; i < parts.size() && places.size() < PLACES_MAX; i++) {
        UnionSource.Part part = parts.get(i);
        part.source()
            .findRows(readers.run(), layout, found.key(), PLACES_MAX - places.size())
            .forEach(place -> places.add(place + " of " + part.file().name()));
      }
    } catch (SQLException unknown) {
      failure.addSuppressed(unknown);
    }
    if (places.isEmpty()) {
      return failure;
    }
    String message = failure.getMessage() + ": " + String.join(" and ", places);
    return new WeirException(failure.code(), message, failure.hint(), failure);
  }

  /**
   * Returns the warnings about the files. The list is complete only after {@link #source} has been
   * called.
   */
  List<String> notes() {
    List<String> notes = new ArrayList<>(schemaNotes);
    notes.addAll(sharedNotes.toList());
    for (Member member : members) {
      member.reader().notes().forEach(note -> notes.add(member.file().label() + note.message()));
    }
    if (notes.size() <= NOTES_MAX) {
      return notes;
    }
    List<String> first = new ArrayList<>(notes.subList(0, NOTES_MAX));
    first.add((notes.size() - NOTES_MAX) + " more warnings are not shown.");
    return first;
  }
}
