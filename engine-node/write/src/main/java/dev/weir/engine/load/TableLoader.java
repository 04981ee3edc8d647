package dev.weir.engine.load;

import dev.failsafe.RetryPolicy;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.Warning;
import dev.weir.contracts.error.WarningCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.meta.v1.RelationKind;
import dev.weir.contracts.task.Retries;
import dev.weir.contracts.upload.FileOption;
import dev.weir.engine.analyzer.command.CommandRunner.Progress;
import dev.weir.engine.analyzer.command.TableCommand.TableClauses;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.session.SessionOpener;
import dev.weir.engine.write.commit.LoadRecord;
import dev.weir.engine.write.commit.VerifiedCommits;
import dev.weir.engine.write.ddl.TableCreator;
import dev.weir.engine.write.ddl.TableReplacement;
import dev.weir.engine.write.file.RowPolicyCheck;
import dev.weir.engine.write.file.RowReplacement;
import dev.weir.engine.write.file.TableWriter;
import dev.weir.engine.write.file.WriteResult;
import dev.weir.engine.write.source.WriteSource;
import dev.weir.engine.write.staging.CancellableSqlRunner;
import dev.weir.engine.write.staging.StagedWork;
import dev.weir.engine.write.staging.WriteEnginePool;
import dev.weir.engine.write.table.CatalogProvider;
import dev.weir.engine.write.table.CommitFailures;
import dev.weir.engine.write.table.RowConflictException;
import dev.weir.engine.write.table.SqlFailures;
import dev.weir.engine.write.table.TableAccess;
import dev.weir.engine.write.table.TableDefinition;
import dev.weir.engine.write.table.TableLayout;
import dev.weir.sql.SqlText;
import dev.weir.storage.ObjectStore;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.iceberg.Table;
import org.apache.iceberg.Transaction;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.types.Types;
import org.duckdb.DuckDBConnection;
import org.jspecify.annotations.Nullable;

/**
 * Loads files into tables for COPY, uploads and {@code weir load}. A load is one atomic commit of
 * all rows, except any that were rejected and reported. Thread-safe.
 */
public final class TableLoader {
  private final TableWriter writer;
  private final RowReplacement replacement;
  private final CatalogProvider catalogs;
  private final TableAccess access;
  private final TableCreator creation;
  private final SessionOpener sessions;
  private final ObjectStore store;

  public TableLoader(
      TableWriter writer,
      RowReplacement replacement,
      CatalogProvider catalogs,
      TableAccess access,
      TableCreator creation,
      SessionOpener sessions,
      ObjectStore store) {
    this.writer = writer;
    this.replacement = replacement;
    this.catalogs = catalogs;
    this.access = access;
    this.creation = creation;
    this.sessions = sessions;
    this.store = store;
  }

  /**
   * Loads the files with one schema and one commit. The files may be at any local path, so the
   * calling code must authorize access to them.
   *
   * @param context identifies the user, who needs INSERT on the table (and UPDATE to replace rows),
   *     or CREATE on the namespace if the load creates the table
   * @throws WeirException TABLE_NOT_FOUND, BAD_INPUT_FILE, PRIMARY_KEY_NULL, PRIMARY_KEY_DUPLICATE,
   *     COLUMN_NOT_FOUND, DISK_FULL, COMMIT_CONFLICT and others; nothing was loaded
   * @throws InterruptedException if the load was cancelled; nothing was loaded
   */
  public WriteResult load(
      QueryContext context,
      TableIdentifier name,
      LoadInput input,
      LoadOptions options,
      Progress progress)
      throws InterruptedException {
    requireFiles(input.files(), options);
    // A concurrent write may use the keys that this load generated, so generate them again.
    int attemptsMax = options.generateKey() == null ? 1 : writer.config().commitAttemptsMax();
    RetryPolicy<Object> keyRaces = Retries.on(ErrorCode.PRIMARY_KEY_DUPLICATE, attemptsMax);
    // It may also change a row whose omitted columns this load retains.
    RetryPolicy<Object> rowRaces =
        Retries.on(RowConflictException.class, writer.config().commitAttemptsMax());
    try {
      return Retries.getInterruptibly(
          rowRaces,
          () ->
              Retries.getInterruptibly(
                  keyRaces, () -> loadOnce(context, name, input, options, progress)));
    } catch (RowConflictException conflict) {
      throw CommitFailures.of(conflict, "commit to " + name);
    }
  }

  private static void requireFiles(List<LoadFile> files, LoadOptions options) {
    String[] digests = options.sha256() == null ? new String[0] : options.sha256().split(",", -1);
    if (digests.length > 0 && digests.length != files.size()) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "%s has %d values for %d files"
              .formatted(FileOption.SHA256.name(options.tool()), digests.length, files.size()),
          "Specify one checksum for each file, in order and separated by commas.");
    }
    for (int i = 0; i < files.size(); i++) {
      LoadFile file = files.get(i);
      if (!Files.isRegularFile(file.path()) || !Files.isReadable(file.path())) {
        throw new WeirException(
            ErrorCode.BAD_INPUT_FILE,
            "the file " + file.name() + " does not exist or is not readable",
            "Specify the path of a readable file.");
      }
      if (digests.length > 0) {
        FileDigest.require(file.path(), file.name(), digests[i].strip());
      }
    }
  }

  private WriteResult loadOnce(
      QueryContext context,
      TableIdentifier name,
      LoadInput files,
      LoadOptions options,
      Progress progress)
      throws InterruptedException {
    LoadRecord record = new LoadRecord(options.loadId());
    Optional<Relation> found = access.find(name, context);
    boolean replaced = found.isPresent() && isReplaced(found.get(), options, context);
    Optional<Relation> relation = replaced ? Optional.empty() : found;
    boolean keyless = options.primaryKey().isEmpty() && options.generateKey() == null;
    if (keyless && found.isEmpty() && options.existing() == LoadOptions.IfExists.APPEND) {
      // No option asks for a new table, so the name may be misspelled.
      requireExists(name, options, context);
    } else if (keyless && replaced) {
      progress.warn(
          WarningCode.SIDE_EFFECT.of(
              "The replaced table has no primary key. To give it one, load with "
                  + FileOption.PRIMARY_KEY.with("id", options.tool())
                  + "."));
    }
    Table existing = relation.isPresent() ? table(relation.get(), options, context) : null;
    if (existing != null && record.isCommitted(existing)) {
      progress.warn(
          WarningCode.NO_EFFECT.of(
              "Nothing was loaded: the table already has the load '"
                  + options.loadId()
                  + "' (an earlier load used the same load ID)."));
      return WriteResult.EMPTY;
    }
    Progress byteProgress = byteProgress(files.files(), progress);
    CancellableSqlRunner run = new CancellableSqlRunner(context, byteProgress);
    try (StagedWork work = writer.begin(context);
        WriteEnginePool.Lease lease = writer.engine().lease()) {
      DuckDBConnection connection = lease.connection();
      RejectReport rejects =
          new RejectReport(work.newPath("rejects"), writer.config().rejectsMax());
      InputFileReaderFactory readers = new InputFileReaderFactory(run, connection, work);
      String target = relation.map(TableAccess::identifier).map(TableLoader::sqlName).orElse(null);
      FileSet input =
          FileSet.open(files, readers, options, target, knownNames(existing, options), rejects);
      if (relation.isPresent() && existing != null) {
        TableLayout layout = TableLayout.of(existing);
        Load load =
            new Load(
                layout,
                options,
                nextKey(existing, options, layout),
                RowPolicyCheck.of(relation.get(), sessions),
                record,
                context,
                byteProgress,
                rejects);
        return load(load, input, source -> write(load, source, existing));
      }
      if (!input.hasRows()) {
        throw new WeirException(
            ErrorCode.BAD_INPUT_FILE,
            "cannot infer the column types: the file has a header but no rows",
            "Create the table with CREATE TABLE, then load the file.");
      }
      TableDefinition definition = define(input.inferColumns(), options);
      RowPolicyCheck unrestricted =
          RowPolicyCheck.unrestricted(TableAccess.qualified(name, context));
      return create(
          replaced ? TableAccess.identifier(found.get()) : unrestricted.table(),
          replaced,
          definition,
          input,
          context,
          table ->
              new Load(
                  TableLayout.of(table),
                  options,
                  1,
                  unrestricted,
                  record,
                  context,
                  byteProgress,
                  rejects));
    } catch (SQLException failure) {
      throw SqlFailures.of(failure, writer.config().stagingFolder());
    }
  }

  static String sqlName(TableIdentifier table) {
    return SqlText.readable(table.namespace().toString()) + "." + SqlText.readable(table.name());
  }

  private void requireExists(TableIdentifier name, LoadOptions options, QueryContext context) {
    try {
      access.relation(name, context);
    } catch (WeirException missing) {
      throw new WeirException(
          missing.code(),
          String.valueOf(missing.getMessage()),
          missing.hint()
              + " To create the table, specify its primary key: "
              + FileOption.PRIMARY_KEY.with("id", options.tool())
              + ". For a table without a key, use "
              + FileOption.IF_EXISTS.with("fail", options.tool())
              + ".",
          missing);
    }
  }

  private boolean isReplaced(Relation relation, LoadOptions options, QueryContext context) {
    TableIdentifier name = TableAccess.identifier(relation);
    return switch (options.existing()) {
      case APPEND -> false;
      case FAIL ->
          throw new WeirException(
              ErrorCode.ALREADY_EXISTS,
              "the table " + name + " already exists",
              "Append to the existing table, replace it, or choose another table name.");
      case REPLACE -> {
        access.require(name, RelationKind.TABLE, Privilege.DROP, context);
        yield true;
      }
    };
  }

  /** Converts DuckDB's progress percentage to bytes of the input files. */
  private static Progress byteProgress(List<LoadFile> files, Progress progress) {
    long size = files.stream().mapToLong(file -> file.path().toFile().length()).sum();
    return new Progress() {
      @Override
      public void report(long rows, long bytes, double percent) {
        progress.report(rows, Math.round(size * Math.clamp(percent, 0, 100) / 100), percent);
      }

      @Override
      public void warn(Warning warning) {
        progress.warn(warning);
      }
    };
  }

  /** The state that is fixed for the duration of one load. */
  private record Load(
      TableLayout layout,
      LoadOptions options,
      long firstKey,
      RowPolicyCheck check,
      LoadRecord record,
      QueryContext context,
      Progress progress,
      RejectReport rejects) {}

  /** Writes and commits the rows of a load. */
  private interface Target {
    WriteResult write(WriteSource source) throws InterruptedException;
  }

  private WriteResult create(
      TableIdentifier name,
      boolean replace,
      TableDefinition definition,
      FileSet input,
      QueryContext context,
      Function<Table, Load> loadInto)
      throws InterruptedException {
    if (replace) {
      TableReplacement table =
          new TableReplacement(
              writer, creation, name, creation.loadReplaced(name, context), definition, context);
      Load load = loadInto.apply(table.draft());
      return load(load, input, source -> table.write(source, load.record(), load.progress()));
    }
    Transaction transaction = creation.begin(name, definition, context);
    Load load = loadInto.apply(transaction.table());
    return load(
        load,
        input,
        source ->
            creation.finish(
                transaction,
                () -> writer.create(transaction, source, load.record(), context, load.progress())));
  }

  private WriteResult load(Load load, FileSet input, Target target) throws InterruptedException {
    try (WriteSource source =
        input.source(load.layout(), load.firstKey(), writer.config().stagingFolder())) {
      try {
        WriteResult result = withNotes(target.write(source), load, input);
        WarningCode.INPUT_FILE.ofEach(result.notes()).forEach(load.progress()::warn);
        return result;
      } catch (WeirException failure) {
        throw input.locate(failure, load.layout());
      }
    }
  }

  private WriteResult write(Load load, WriteSource source, Table table)
      throws InterruptedException {
    return load.options().replaceRows()
        ? replacement.replace(table, source, load.record(), load.context(), load.progress())
        : writer.append(
            table, source, load.check(), load.record(), load.context(), load.progress());
  }

  private WriteResult withNotes(WriteResult result, Load load, FileSet input) {
    List<String> notes = new ArrayList<>();
    load.rejects().firstReasons().forEach(fault -> notes.add(fault + "; the row is left out."));
    notes.addAll(input.notes());
    if (load.rejects().count() == 0) {
      return result.with(0, null, notes);
    }
    try {
      String report = load.rejects().save(store, load.context().queryId());
      return result.with(load.rejects().count(), report, notes);
    } catch (IOException failure) {
      // Only warn, because the rows are already committed. An error would make the client load them
      // a second time.
      notes.add("the report of rejected rows could not be stored: " + failure.getMessage());
      return result.with(load.rejects().count(), null, notes);
    }
  }

  /**
   * Returns the expected column names of the file: those of the existing table, or else of the
   * primary key.
   */
  private static Set<String> knownNames(@Nullable Table existing, LoadOptions options) {
    List<String> names =
        existing == null
            ? options.primaryKey()
            : existing.schema().columns().stream().map(Types.NestedField::name).toList();
    return names.stream().map(name -> name.toLowerCase(Locale.ROOT)).collect(Collectors.toSet());
  }

  private Table table(Relation relation, LoadOptions options, QueryContext context) {
    TableIdentifier exact = TableAccess.identifier(relation);
    access.require(exact, RelationKind.TABLE, Privilege.INSERT, context);
    if (options.replaceRows()) {
      access.require(exact, RelationKind.TABLE, Privilege.UPDATE, context);
      RowPolicyCheck.requireUnrestricted(relation);
    }
    return VerifiedCommits.load(catalogs, exact, context);
  }

  private static TableDefinition define(
      List<Map.Entry<String, String>> columns, LoadOptions options) {
    List<Map.Entry<String, String>> all = new ArrayList<>();
    List<String> key = options.primaryKey();
    String generated = options.generateKey();
    if (generated != null) {
      if (columns.stream().anyMatch(column -> column.getKey().equalsIgnoreCase(generated))) {
        throw FileColumnMapping.generatedKeyExists(generated, options);
      }
      all.add(Map.entry(generated, "BIGINT"));
      key = key.isEmpty() ? List.of(generated) : key;
    }
    // A file has the type JSON for values of mixed types, and later files may have plain strings.
    columns.forEach(
        column ->
            all.add(
                column.getValue().equals("JSON") ? Map.entry(column.getKey(), "VARCHAR") : column));
    return TableDefinition.derived(all, new TableClauses(key, List.of(), List.of(), Map.of()));
  }

  private static long nextKey(Table table, LoadOptions options, TableLayout layout) {
    return options.generateKey() == null
        ? 0
        : GeneratedKey.next(table, layout.column(options.generateKey()));
  }
}
