package dev.weir.engine.load;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.upload.FileOption;
import dev.weir.contracts.upload.FilePreview;
import dev.weir.contracts.upload.FileUpload;
import dev.weir.engine.load.upload.Upload;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.write.file.TableWriter;
import dev.weir.engine.write.staging.CancellableSqlRunner;
import dev.weir.engine.write.staging.StagedWork;
import dev.weir.engine.write.staging.WriteEnginePool;
import dev.weir.engine.write.table.CatalogProvider;
import dev.weir.engine.write.table.IcebergCatalogCalls;
import dev.weir.engine.write.table.SqlFailures;
import dev.weir.engine.write.table.TableAccess;
import dev.weir.formats.RowFile;
import dev.weir.formats.source.FilePrefix;
import dev.weir.sql.SqlText;
import dev.weir.types.SqlTypeNames;
import dev.weir.types.TargetColumn;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.types.Types;
import org.jspecify.annotations.Nullable;

/** Previews how files would be loaded, without loading them. Thread-safe. */
public final class FilePreviewer {
  private static final int ROWS_MAX = 100;
  private static final int VALUE_LENGTH_MAX = 1_000;

  /** Maximum number of concurrent previews; each uses a DuckDB instance. */
  private static final int RUNNING_MAX = 4;

  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  /** Request parameters that are not file options. */
  private static final Set<String> RESERVED_PARAMETERS =
      Set.of("table", "name", "partial", "columns", "origin");

  private final TableWriter writer;
  private final CatalogProvider catalogs;
  private final TableAccess access;
  private final Semaphore slots = new Semaphore(RUNNING_MAX);

  public FilePreviewer(TableWriter writer, CatalogProvider catalogs, TableAccess access) {
    this.writer = writer;
    this.catalogs = catalogs;
    this.access = access;
  }

  /**
   * @throws WeirException BAD_REQUEST, BAD_INPUT_FILE, TABLE_NOT_FOUND, or UNAVAILABLE if too many
   *     previews are running
   */
  public FilePreview of(FileUpload request, Upload file) throws InterruptedException {
    if (!slots.tryAcquire(TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
      throw new WeirException(
          ErrorCode.UNAVAILABLE, "too many previews are running", "Try again in a moment.");
    }
    try {
      return read(request, file);
    } finally {
      slots.release();
    }
  }

  private FilePreview read(FileUpload request, Upload file) throws InterruptedException {
    QueryContext context = context(request);
    LoadOptions options = options(request);
    LoadOptions.Format format = FileFormatDetector.of(file.file(), request.fileName(), options);
    TableIdentifier target = request.table().isBlank() ? null : resolve(request.table(), context);
    Map<String, Types.NestedField> table = target == null ? Map.of() : loadColumns(target, context);
    Set<String> known =
        table.isEmpty()
            ? options.primaryKey().stream()
                .map(name -> name.toLowerCase(Locale.ROOT))
                .collect(Collectors.toSet())
            : table.keySet();
    try (StagedWork work = writer.begin(context);
        WriteEnginePool.Lease lease = writer.engine().lease()) {
      CancellableSqlRunner run = new CancellableSqlRunner(context, (rows, bytes, percent) -> {});
      InputFileReader reader =
          new InputFileReaderFactory(run, lease.connection(), work)
              .preview(
                  content(request, file, format, work), format, options, known, isPartial(request));
      List<Map.Entry<String, String>> columns = reader.columns();
      RowFile text = reader.rowFile();
      if (text != null && target != null) {
        text.useTargets(
            name ->
                new TargetColumn(
                    table.containsKey(name.toLowerCase(Locale.ROOT))
                        ? TableLoader.sqlName(target)
                        : null,
                    name));
      }
      List<List<@Nullable String>> rows =
          reader.preview(
              name -> {
                Types.NestedField field = table.get(name.toLowerCase(Locale.ROOT));
                return field == null ? null : SqlTypeNames.of(field.type());
              },
              ROWS_MAX);
      return new FilePreview(
          format.name().toLowerCase(Locale.ROOT),
          effectiveOptions(reader),
          reader.sheets(),
          columns.stream().map(column -> describe(column, table)).toList(),
          rows == null ? rows(run, lease, reader, columns) : shortened(rows),
          reader.notes().stream()
              .filter(note -> !isPartial(request) || !isAboutEnd(note))
              .toList());
    } catch (SQLException failure) {
      throw FileSource.unreadable(file.file(), failure);
    } catch (IOException failure) {
      throw SqlFailures.of(failure);
    }
  }

  private static Path content(
      FileUpload request, Upload file, LoadOptions.Format format, StagedWork work)
      throws IOException {
    if (!isPartial(request)) {
      return file.file();
    }
    if (format == LoadOptions.Format.PARQUET || format == LoadOptions.Format.XLSX) {
      throw new WeirException(
          ErrorCode.BAD_INPUT_FILE,
          "a Parquet file or workbook cannot be previewed from only its beginning",
          "Send the whole file, or load it without a preview.");
    }
    Path lines = work.newPath("part");
    FilePrefix.copy(file.file(), lines, format == LoadOptions.Format.JSON ? '}' : '\n');
    return lines;
  }

  private static boolean isPartial(FileUpload request) {
    return request.options().getOrDefault("partial", List.of()).contains("true");
  }

  /** Returns whether a note depends on the last rows, which the beginning of a file lacks. */
  private static boolean isAboutEnd(FilePreview.FileNote note) {
    boolean noTotals =
        FileOption.TOTALS.name(FileOption.Tool.REST).equals(note.option())
            && note.refuses()
            && note.value() == null;
    return noTotals || FileOption.SKIP_FOOTER.name(FileOption.Tool.REST).equals(note.option());
  }

  private static Map<String, String> effectiveOptions(InputFileReader reader) {
    Map<String, String> found = new LinkedHashMap<>();
    reader
        .effectiveOptions()
        .forEach((option, value) -> found.put(option.name(FileOption.Tool.REST), value));
    return found;
  }

  private static FilePreview.FileColumn describe(
      Map.Entry<String, String> column, Map<String, Types.NestedField> table) {
    Types.NestedField field = table.get(column.getKey().toLowerCase(Locale.ROOT));
    return new FilePreview.FileColumn(
        column.getKey(), column.getValue(), field == null ? null : field.name());
  }

  private static List<List<@Nullable String>> shortened(List<List<@Nullable String>> rows) {
    List<List<@Nullable String>> all = new ArrayList<>();
    for (List<@Nullable String> row : rows) {
      List<@Nullable String> values = new ArrayList<>();
      for (String value : row) {
        values.add(
            value == null || value.length() <= VALUE_LENGTH_MAX
                ? value
                : value.substring(0, VALUE_LENGTH_MAX));
      }
      all.add(values);
    }
    return all;
  }

  private static List<List<@Nullable String>> rows(
      CancellableSqlRunner run,
      WriteEnginePool.Lease lease,
      InputFileReader reader,
      List<Map.Entry<String, String>> columns)
      throws SQLException, InterruptedException {
    String values =
        columns.stream()
            .map(
                column ->
                    "left(CAST(%s AS VARCHAR), %d)"
                        .formatted(SqlText.name(column.getKey()), VALUE_LENGTH_MAX))
            .collect(Collectors.joining(", "));
    return run.query(
        lease.connection(),
        "SELECT " + values + " FROM " + reader.relation(name -> null) + " LIMIT " + ROWS_MAX,
        found -> {
          List<List<@Nullable String>> rows = new ArrayList<>();
          while (found.next()) {
            List<@Nullable String> row = new ArrayList<>();
            for (int i = 1; i <= columns.size(); i++) {
              row.add(found.getString(i));
            }
            rows.add(row);
          }
          return rows;
        });
  }

  private TableIdentifier resolve(String table, QueryContext context) {
    int dot = table.lastIndexOf('.');
    TableIdentifier name =
        dot < 0
            ? TableIdentifier.of(table)
            : TableIdentifier.of(Namespace.of(table.substring(0, dot)), table.substring(dot + 1));
    return TableAccess.identifier(access.relation(name, context));
  }

  /** Returns the table's columns, keyed by lower-case name. */
  private Map<String, Types.NestedField> loadColumns(TableIdentifier exact, QueryContext context) {
    return IcebergCatalogCalls.call(
        "load the table " + exact,
        () ->
            catalogs.tables(context.caller()).loadTable(exact).schema().columns().stream()
                .collect(
                    Collectors.toMap(
                        field -> field.name().toLowerCase(Locale.ROOT),
                        field -> field,
                        (one, other) -> one)));
  }

  private static LoadOptions options(FileUpload request) {
    Map<String, String> options = new LinkedHashMap<>();
    request
        .options()
        .forEach(
            (name, values) -> {
              if (!RESERVED_PARAMETERS.contains(name)) {
                options.put(name, values.getLast());
              }
            });
    return LoadOptions.of(options, List.of(), FileOption.Tool.REST);
  }

  private static QueryContext context(FileUpload sent) {
    Instant now = Instant.now();
    QueryRequest request =
        QueryRequest.of(sent.caller(), "preview " + sent.fileName(), Origin.of(Origin.Kind.REST));
    return new QueryContext("preview", request, now, now.plus(TIMEOUT));
  }
}
