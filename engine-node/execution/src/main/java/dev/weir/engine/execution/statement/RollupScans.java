package dev.weir.engine.execution.statement;

import dev.weir.contracts.meta.v1.ClusterDefinition;
import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.resolve.RelationKey;
import dev.weir.engine.analyzer.resolve.Resolution;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedTable;
import dev.weir.engine.analyzer.rollup.RollupShape;
import dev.weir.engine.execution.duckdb.Cancellation;
import dev.weir.engine.execution.duckdb.DeleteBitmap;
import dev.weir.engine.execution.duckdb.DuckErrors;
import dev.weir.engine.execution.duckdb.RunProfile;
import dev.weir.engine.execution.memory.MemoryGuard;
import dev.weir.engine.execution.memory.MemoryWatch;
import dev.weir.engine.execution.scan.DataFileLocator;
import dev.weir.engine.execution.scan.FileRows;
import dev.weir.engine.execution.scan.ParquetScans;
import dev.weir.engine.planner.FileRead;
import dev.weir.engine.planner.HotScan;
import dev.weir.engine.planner.PlannedTable;
import dev.weir.engine.planner.StatementPlan;
import dev.weir.engine.session.QueryContext;
import dev.weir.sql.SqlText;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.DeleteFile;
import org.apache.iceberg.expressions.Expressions;
import org.duckdb.ProfilerPrintFormat;
import org.jspecify.annotations.Nullable;

/**
 * Runs the SQL that builds rollups, with the policies, time zone and resource limits of one
 * statement. The SQL is generated, and does not pass the checks for users' statements. Every method
 * can throw the errors of a query. Used by one thread.
 */
public final class RollupScans {
  /**
   * Some rows of a fact table, with all rows of the tables that are joined to it.
   *
   * @param columns field IDs of the columns to fetch
   * @param files the data files of the fact table; not empty
   * @param rows replaces the contents of {@code files}; null to read their live rows
   */
  public record Input(
      RollupShape shape,
      Map<RelationKey, Set<Integer>> columns,
      List<DataFile> files,
      @Nullable HotScan rows) {}

  @FunctionalInterface
  private interface Execution<T> {
    T run(Statement statement, String sql) throws SQLException;
  }

  /** Small, so that a filter on the leading keys skips most of a sorted file. */
  private static final int ROW_GROUP_ROWS = 16_384;

  private final RollupStatement.Services services;
  private final QueryContext context;
  private final ParsedStatement statement;
  private final Resolution resolution;
  private final @Nullable ClusterDefinition cluster;
  private final Cancellation cancellation;
  private final Map<RelationKey, PlannedTable> snapshots = new HashMap<>();
  private final List<RunProfile> profiles = new ArrayList<>();
  private long bytesFetched;

  RollupScans(
      RollupStatement.Services services,
      QueryContext context,
      ParsedStatement statement,
      Resolution resolution,
      @Nullable ClusterDefinition cluster,
      Cancellation cancellation) {
    this.services = services;
    this.context = context;
    this.statement = statement;
    this.resolution = resolution;
    this.cluster = cluster;
    this.cancellation = cancellation;
  }

  public ResolvedTable table(RelationKey key) {
    return (ResolvedTable) resolution.relations().get(key);
  }

  /** Returns all data files of a table's snapshot. */
  public PlannedTable snapshot(RelationKey key) {
    return snapshots.computeIfAbsent(
        key, unused -> services.planner().plan(table(key), Expressions.alwaysTrue()));
  }

  /** Returns the bytes of data files that the scans have downloaded. */
  public long bytesFetched() {
    return bytesFetched;
  }

  /** Returns the profiles of the queries that have written a file. */
  public List<RunProfile> profiles() {
    return List.copyOf(profiles);
  }

  /**
   * Runs a query and returns its first column.
   *
   * @param query generates the query from the subqueries for the shape's relations
   */
  public List<String> list(Input input, Function<List<String>, String> query) {
    return run(
        open(input, query),
        (running, sql) -> {
          List<String> values = new ArrayList<>();
          try (ResultSet rows = running.executeQuery(sql)) {
            while (rows.next()) {
              values.add(rows.getString(1));
            }
          }
          return values;
        });
  }

  /**
   * Writes the rows of a query, as for {@link #list}, to a Parquet file and returns their number.
   */
  public long write(Input input, Function<List<String>, String> query, Path target) {
    return copy(open(input, query), target);
  }

  /** Writes the rows of a query that reads no table, and returns their number. */
  public long write(String query, Path target) {
    StatementPlan plan = new StatementPlan(resolution, Map.of(), Map.of());
    return copy(
        services.factory().openWithoutViews(context, statement, plan, List.of(), sql -> query),
        target);
  }

  /**
   * Lists the positions of the rows that the snapshot deletes from a data file, and that other
   * delete files do not.
   *
   * @return empty if there are more than {@code limit}, or if the snapshot restores a deleted row
   */
  public Optional<List<Long>> listDeletedSince(
      RelationKey key, DataFile file, List<DeleteFile> earlier, long limit) {
    List<DeleteFile> current = snapshot(key).deletesOf(file);
    if (current.isEmpty()) {
      return Optional.empty();
    }
    try (DeleteBitmap.Pins pins = new DeleteBitmap.Pins()) {
      ParquetScans scans = services.scans();
      DeleteBitmap after = scans.deleteBitmap(table(key), file, current, pins::add);
      DeleteBitmap before =
          earlier.isEmpty() ? null : scans.deleteBitmap(table(key), file, earlier, pins::add);
      return listAdded(before, after, limit);
    }
  }

  private static Optional<List<Long>> listAdded(
      @Nullable DeleteBitmap before, DeleteBitmap after, long limit) {
    long added = after.count() - (before == null ? 0 : before.count());
    if (added > limit) {
      return Optional.empty();
    }
    List<Long> positions = new ArrayList<>();
    after.forEach(
        position -> {
          if (positions.size() <= added && (before == null || !before.contains(position))) {
            positions.add(position);
          }
        });
    return positions.size() == added ? Optional.of(positions) : Optional.empty();
  }

  /**
   * Writes the stored values at some positions, regardless of deletes and policies, and returns the
   * row count.
   */
  public long writeRows(
      RelationKey key, Map<DataFile, List<Long>> positions, Set<Integer> columns, Path target) {
    ResolvedTable table = table(key);
    List<DataFile> files = List.copyOf(positions.keySet());
    List<FileRead> reads = files.stream().map(file -> new FileRead(file, columns)).toList();
    String names =
        table.schema().columns().stream()
            .filter(field -> columns.contains(field.fieldId()))
            .map(field -> SqlText.name(field.name()))
            .collect(Collectors.joining(", "));
    if (table.columns().stream().anyMatch(FileRows.POSITION::equalsIgnoreCase)) {
      throw new IllegalStateException("a column hides the positions of the rows");
    }
    FileRows rows =
        new FileRows(
            table,
            table.schema().columns(),
            true,
            some -> false,
            services.scans().rowsOf(table).layouts());
    try (DataFileLocator.Lease lease =
        services.locator().lease(reads, context.deadline(), context.peer())) {
      bytesFetched += lease.bytesFetched();
      // With one scan per file, DuckDB filters by position before it decodes the columns.
      StringJoiner query = new StringJoiner(" UNION ALL ");
      for (FileRows.Source source :
          services
              .scans()
              .sources(lease, table, PlannedTable.empty(Expressions.alwaysTrue()), files)) {
        query.add(
            "SELECT %s FROM %s WHERE %s IN (SELECT unnest('%s'::BIGINT[]))"
                .formatted(
                    names,
                    rows.of(List.of(source)),
                    FileRows.POSITION,
                    positions.get(source.file())));
      }
      return write(query.toString(), target);
    }
  }

  private DuckSession open(Input input, Function<List<String>, String> query) {
    List<RelationKey> relations = input.shape().relations();
    RelationKey fact = input.shape().fact();
    Map<RelationKey, PlannedTable> tables = new LinkedHashMap<>();
    for (RelationKey key : resolution.relations().keySet()) {
      if (key.isPolicySource() || relations.contains(key)) {
        tables.put(key, snapshot(key));
      }
    }
    PlannedTable all = snapshot(fact);
    tables.put(
        fact,
        new PlannedTable(
            input.files(),
            all.predicate(),
            all.filesTotal(),
            all.rowsTotal(),
            all.bytesTotal(),
            all.deletes()));
    StatementPlan plan =
        new StatementPlan(
            resolution, tables, input.rows() == null ? Map.of() : Map.of(fact, input.rows()));
    return services
        .factory()
        .openWithoutViews(
            context,
            statement,
            plan,
            plan.reads(input.columns()),
            sql -> {
              List<String> bodies =
                  relations.stream().map(key -> "(" + sql.tableQuery(key) + ")").toList();
              sql.checks().forEach(this::requireBinding);
              return query.apply(bodies);
            });
  }

  private void requireBinding(String query) {
    try {
      services.engine().runPooled("DESCRIBE " + query);
    } catch (SQLException e) {
      throw DuckErrors.plain(e);
    }
  }

  private long copy(DuckSession session, Path target) {
    return run(
        session,
        (running, sql) -> {
          long rows =
              running.executeLargeUpdate(
                  "COPY (%s) TO %s (FORMAT parquet, ROW_GROUP_SIZE %s)"
                      .formatted(sql, SqlText.string(target.toString()), ROW_GROUP_ROWS));
          profiles.add(
              RunProfile.parse(
                  session.connection().getProfilingInformation(ProfilerPrintFormat.JSON)));
          return rows;
        });
  }

  private <T> T run(DuckSession session, Execution<T> execution) {
    try (session;
        MemoryWatch memory = MemoryGuard.watch()) {
      try (Statement running = session.connection().createStatement()) {
        session.claim(cluster);
        session.watchRounding(
            cause -> RoundedNumerics.refuse(cause, "a rollup cannot store a warning"));
        cancellation.enterSession(session::cancel);
        memory.permitInterrupt(session::cancel, () -> MemoryWatch.Output.NONE);
        return execution.run(running, session.sql());
      } catch (SQLException e) {
        throw session.failure(e);
      } finally {
        cancellation.leaveSession();
        bytesFetched += session.bytesFetched();
      }
    }
  }
}
