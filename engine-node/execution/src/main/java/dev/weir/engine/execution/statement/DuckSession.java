package dev.weir.engine.execution.statement;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.SourcePosition;
import dev.weir.contracts.error.Warning;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.ClusterDefinition;
import dev.weir.contracts.query.PinnedTable;
import dev.weir.contracts.query.RollupUse;
import dev.weir.contracts.query.TimeZones;
import dev.weir.engine.analyzer.check.IntervalPrediction;
import dev.weir.engine.analyzer.function.Rounding;
import dev.weir.engine.analyzer.lineage.QuerySources;
import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.parse.SequenceCalls;
import dev.weir.engine.analyzer.parse.SourceText;
import dev.weir.engine.analyzer.resolve.Pin;
import dev.weir.engine.analyzer.resolve.RelationKey;
import dev.weir.engine.analyzer.resolve.Resolution;
import dev.weir.engine.dialect.function.RoundingWatch;
import dev.weir.engine.execution.duckdb.DuckEngine;
import dev.weir.engine.execution.duckdb.DuckErrors;
import dev.weir.engine.execution.duckdb.Interrupts;
import dev.weir.engine.execution.duckdb.ResourceBudget;
import dev.weir.engine.execution.duckdb.RunProfile;
import dev.weir.engine.execution.duckdb.SequenceFunctions;
import dev.weir.engine.execution.duckdb.SessionUser;
import dev.weir.engine.execution.duckdb.TransactionTime;
import dev.weir.engine.execution.hot.HotTables;
import dev.weir.engine.execution.memory.MemoryGuard;
import dev.weir.engine.execution.memory.MemoryWatch;
import dev.weir.engine.execution.parameter.ParameterBinding;
import dev.weir.engine.execution.scan.DataFileLocator;
import dev.weir.engine.execution.scan.StreamingLease;
import dev.weir.engine.planner.OrderedColumns;
import dev.weir.engine.planner.StatementColumns;
import dev.weir.engine.planner.StatementPlan;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.session.SequenceScope;
import dev.weir.engine.session.SqlSession;
import dev.weir.sql.EditedText;
import dev.weir.sql.SqlText;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.iceberg.catalog.TableIdentifier;
import org.duckdb.DuckDBConnection;
import org.jspecify.annotations.Nullable;

/** A borrowed DuckDB connection whose search path points to the views of one statement. */
public final class DuckSession implements SqlSession {
  private final DuckEngine engine;
  private final ViewSetCache viewSets;
  private final DuckDBConnection connection;
  private final ViewSetCache.@Nullable Lease views;
  private final ParsedStatement parsed;
  private final String namespace;
  private StatementPlan plan;
  private EditedText text;
  private final DataFileLocator.Lease files;
  private final List<HotTables.Lease> hot;

  /** Also covers describing the statement, during which DuckDB evaluates constant expressions. */
  private final MemoryWatch memory = MemoryGuard.watch();

  private @Nullable PreparedStatement prepared;
  private @Nullable Statement direct;
  private Supplier<List<Warning>> warnings = List::of;
  private @Nullable RoundingWatch rounding;
  private boolean running;
  private ResourceBudget.@Nullable Claim claim;
  private boolean usable = true;
  private boolean closed;
  private boolean timeZoneChanged;
  private boolean userSet;
  private boolean scopeSet;
  private boolean timeFixed;
  private boolean lackedMemory;
  private long rollupBytesFetched;

  DuckSession(
      DuckEngine engine,
      ViewSetCache viewSets,
      DuckDBConnection connection,
      ViewSetCache.@Nullable Lease views,
      ParsedStatement parsed,
      String namespace,
      StatementPlan plan,
      EditedText text,
      DataFileLocator.Lease files,
      List<HotTables.Lease> hot) {
    this.engine = engine;
    this.viewSets = viewSets;
    this.connection = connection;
    this.views = views;
    this.parsed = parsed;
    this.namespace = namespace;
    this.plan = plan;
    this.text = text;
    this.files = files;
    this.hot = hot;
  }

  @Override
  public DuckDBConnection connection() {
    return connection;
  }

  @Override
  public String sql() {
    if (parsed.hasUnknownPivots()) {
      text = PivotValues.fill(connection, parsed.text().text(), text, this::failure);
    }
    return text.text();
  }

  @Override
  public boolean hasDataDependentColumns() {
    return parsed.hasUnknownPivots();
  }

  @Override
  public List<PinnedTable> tables() {
    return plan.resolution().pinned();
  }

  @Override
  public List<Warning> warnings() {
    return warnings.get();
  }

  @Override
  public boolean reads(TableIdentifier relation) {
    return plan.resolution().visible().values().stream()
        .anyMatch(read -> read.name().toString().equalsIgnoreCase(relation.toString()));
  }

  @Override
  public long countReferences(TableIdentifier table) {
    Resolution resolution = plan.resolution();
    Stream<RelationKey> direct =
        parsed.tables().values().stream()
            .map(each -> resolution.key(each, namespace, resolution.defaultPin()));
    Stream<RelationKey> inViews =
        resolution.views().stream()
            .flatMap(
                view ->
                    view.definition().statement().tables().values().stream()
                        .map(
                            each ->
                                resolution.key(
                                    each, view.definition().defaultNamespace(), view.pin())));
    return Stream.concat(direct, inViews)
        .filter(key -> selectsLatest(key.pin()))
        .filter(key -> key.name().toString().equalsIgnoreCase(table.toString()))
        .count();
  }

  private static boolean selectsLatest(Pin pin) {
    return pin.equals(Pin.NOW)
        || "main".equals(pin.ref())
        || (pin.epochMillis() != null && pin.epochMillis() >= System.currentTimeMillis());
  }

  @Override
  public QuerySources sources() {
    return QuerySources.of(parsed, namespace, plan.resolution());
  }

  @Override
  public Map<String, List<String>> orderedColumns() {
    return OrderedColumns.of(parsed, namespace, plan.resolution());
  }

  /**
   * Returns the columns that the statement uses from each table; see {@link
   * StatementColumns#names}.
   */
  Map<String, List<String>> tableColumns() {
    return StatementColumns.names(parsed, namespace, plan.resolution());
  }

  /**
   * Reserves memory and spill space for the statement until the session is closed. Must be called
   * at most once.
   *
   * @param cluster the ComputeCluster whose per-query limits apply; null to apply only the node's
   *     limits
   */
  public void claim(@Nullable ClusterDefinition cluster) {
    claim(engine.budget().claim(cluster));
  }

  /** Holds {@code granted} until the session is closed. */
  void claim(ResourceBudget.Claim granted) {
    claim = granted;
    if (claim.limitsMemory()) {
      try (Statement statement = connection.createStatement()) {
        statement.execute("SET operator_memory_limit = '" + claim.memoryBytes() + "B'");
      } catch (SQLException e) {
        throw DuckErrors.plain(e);
      }
    }
  }

  /**
   * Releases the statement's reserved memory and spill space. Also resets the connection's memory
   * limit, because the connection is reused.
   */
  private void releaseClaim() {
    if (claim == null) {
      return;
    }
    claim.close();
    if (claim.limitsMemory()) {
      try (Statement statement = connection.createStatement()) {
        statement.execute("RESET operator_memory_limit");
      } catch (SQLException e) {
        usable = false;
      }
    }
  }

  /**
   * Sets the session time zone until the session is closed. Must be called before the statement is
   * prepared.
   */
  void useTimeZone(ZoneId zone) {
    if (zone.equals(ZoneOffset.UTC)) {
      return;
    }
    timeZoneChanged = true;
    try {
      setTimeZone(zone);
    } catch (SQLException e) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "The SQL engine does not support the time zone " + zone + ".",
          "Use another IANA name for the same region, such as Europe/Vienna.",
          e);
    }
  }

  /** Sets the request that {@link #warnings} examines. */
  void examine(QueryContext context, SessionFactory sessions) {
    warnings = () -> StatementWarnings.ofPlan(sessions, parsed, plan, context);
  }

  /** Sets the result of {@code current_user}. Must be called before the statement is prepared. */
  void useUser(String name) {
    if (!plan.resolution().mayUseUser(parsed)) {
      return;
    }
    userSet = true;
    try {
      SessionUser.set(connection, name);
    } catch (SQLException e) {
      throw DuckErrors.plain(e);
    }
  }

  /** Sets the result of {@code now()}. Must be called before the statement is prepared. */
  void useTime(Instant now) {
    timeFixed = true;
    try {
      TransactionTime.set(connection, now);
    } catch (SQLException e) {
      throw DuckErrors.plain(e);
    }
  }

  /** Lets the statement call the sequences of the current {@link SequenceScope}. */
  void useSequences() {
    scopeSet = !SequenceCalls.list(parsed).isEmpty();
    try {
      if (scopeSet) {
        SequenceFunctions.setScope(connection, SequenceScope.currentId());
      }
    } catch (SQLException e) {
      throw DuckErrors.plain(e);
    }
  }

  /**
   * Calls a listener, instead of any earlier one, if the statement rounds a numeric. Must be called
   * before the statement is prepared.
   */
  void watchRounding(Consumer<Rounding> listener) {
    if (!RoundedNumerics.mayRound(parsed, plan.resolution())) {
      return;
    }
    closeRoundingWatch();
    rounding = RoundingWatch.open(listener);
    try {
      RoundedNumerics.set(connection, rounding);
    } catch (SQLException e) {
      throw DuckErrors.plain(e);
    }
  }

  /** The variable of the connection needs no reset, because a closed watch ignores reports. */
  private void closeRoundingWatch() {
    if (rounding != null) {
      rounding.close();
    }
  }

  /** Resets the variables and the time zone, because the connection is reused. */
  private void resetSettings() {
    try {
      if (userSet) {
        SessionUser.reset(connection);
      }
      if (scopeSet) {
        SequenceFunctions.setScope(connection, "");
      }
      if (timeFixed) {
        TransactionTime.reset(connection);
      }
      if (timeZoneChanged) {
        setTimeZone(ZoneOffset.UTC);
      }
    } catch (SQLException e) {
      usable = false;
    }
  }

  private void setTimeZone(ZoneId zone) throws SQLException {
    DuckEngine.execute(
        connection, "SET SESSION TimeZone = " + SqlText.string(TimeZones.engineName(zone)));
  }

  /** Returns the number of data file bytes that were downloaded for this statement. */
  public long bytesFetched() {
    return files.bytesFetched() + rollupBytesFetched;
  }

  /**
   * Replaces the statement with an equivalent that names its tables in the same way. Must be called
   * before the statement is prepared.
   *
   * @return false, without any effect, if the session's views need other names
   */
  public boolean replaceSql(String sql) {
    boolean unedited = text.text().equals(parsed.text().text());
    if (unedited) {
      text = replacement(parsed, sql);
    }
    return unedited;
  }

  /** Returns a text all of whose positions map to the start of the statement. */
  static EditedText replacement(ParsedStatement statement, String sql) {
    String original = statement.text().text();
    return EditedText.of(original, List.of(new EditedText.Edit(0, original.length(), sql)));
  }

  /**
   * Adds the use of rollups to the plan, and the downloads that refreshed them to {@link
   * #bytesFetched}.
   */
  public void reportRollup(@Nullable RollupUse use, long bytesFetched) {
    plan = plan.withRollup(use);
    rollupBytesFetched = bytesFetched;
  }

  /** Completes DuckDB's profile of the statement with the work of its streaming scans. */
  RunProfile complete(RunProfile profile) {
    if (files instanceof StreamingLease streaming) {
      streaming.correct(profile);
    }
    return profile;
  }

  /** Returns the plan of the files that the statement reads. */
  public StatementPlan plan() {
    return plan;
  }

  /**
   * Returns the statement, bound and planned by DuckDB. It is prepared once and cached until the
   * session is closed.
   */
  PreparedStatement prepared() throws SQLException {
    if (prepared == null) {
      prepared = connection.prepareStatement(sql());
    }
    return prepared;
  }

  /**
   * Returns whether the statement probably selects intervals, or must not start twice: that would
   * skip sequence values, or download and bill streamed tables twice.
   */
  boolean needsTypesInAdvance() {
    return scopeSet
        || !plan.streamed().isEmpty()
        || IntervalPrediction.selectsIntervals(parsed, plan.resolution());
  }

  /** Closes the statement and its result, and edits its {@link #sql}. */
  void restartWith(List<EditedText.Edit> edits) throws SQLException {
    markStopped();
    try (Statement _ = direct;
        Statement _ = prepared) {
      direct = null;
      prepared = null;
      text = text.then(edits);
    }
  }

  /**
   * Starts the statement. It is prepared only if it has parameters, because DuckDB plans a prepared
   * statement again when it is executed. Only {@link #restartWith} permits another call.
   */
  ResultSet execute(List<@Nullable Object> parameters) throws SQLException {
    if (parameters.isEmpty() && prepared == null) {
      String sql = sql();
      direct = connection.createStatement();
      markRunning();
      return direct.executeQuery(sql);
    }
    PreparedStatement statement = prepared();
    ParameterBinding.bind(statement, parameters);
    markRunning();
    return statement.executeQuery();
  }

  /**
   * Returns whether the statement reads the hot tier and cannot be bound. The hot tier may hold
   * only some of the columns, so the data files either have the missing column or give a more
   * accurate error.
   */
  public boolean failsToBindHotTables() {
    if (hot.isEmpty() || plan.resolution().readsExternal()) {
      return false;
    }
    try {
      var unused = prepared();
      return false;
    } catch (SQLException e) {
      return true;
    }
  }

  @Override
  public WeirException failure(SQLException e) {
    return failure(e, text, 0);
  }

  /**
   * Translates a DuckDB error, and marks the connection unusable after an internal error.
   *
   * @param executed the text that DuckDB ran
   * @param prefixLength length of any prefix that preceded {@code executed}
   */
  private WeirException failure(SQLException e, EditedText executed, int prefixLength) {
    WeirException streaming = files.failure();
    if (streaming != null) {
      return streaming;
    }
    WeirException failure =
        DuckErrors.of(
            e, (at, length) -> position(executed, at - prefixLength, length), hidesValues());
    usable &= failure.code() != ErrorCode.INTERNAL;
    lackedMemory |= DuckErrors.isFailedAllocation(failure);
    if (mayBeDamage(failure)) {
      // Even if the statement cannot be retried: a damaged file would otherwise outlive a restart.
      hot.forEach(HotTables.Lease::invalidate);
    }
    return failure;
  }

  /**
   * Invalidates the local copies of data that the statement read, if the failure is an internal
   * DuckDB error or a file read error. Tables in the hot tier (the local cache in DuckDB's native
   * format) are discarded, and cached Parquet files are verified again.
   *
   * @return whether the statement used any local copy, in which case a retry may succeed
   */
  public boolean invalidateLocalCopies(WeirException failure) {
    if (!mayBeDamage(failure)) {
      return false;
    }
    hot.forEach(HotTables.Lease::invalidate);
    return files.markSuspect() || !hot.isEmpty();
  }

  private static boolean mayBeDamage(WeirException failure) {
    return failure.code() == ErrorCode.INTERNAL || failure.code() == ErrorCode.CORRUPT_DATA_FILE;
  }

  /** Records that the statement is about to run, so that its progress can be queried. */
  synchronized void markRunning() {
    running = true;
  }

  /** Records that the statement no longer runs. */
  synchronized void markStopped() {
    running = false;
  }

  /**
   * Returns the running statement's progress from 0 to 100, or -1 if unknown. May be called from
   * any thread.
   */
  public synchronized double percent() {
    if (!running) {
      return -1;
    }
    if (files instanceof StreamingLease streaming) {
      return streaming.percent();
    }
    return Interrupts.percent(connection);
  }

  private SourcePosition position(EditedText executed, int byteOffset, int byteLength) {
    SourceText source = new SourceText(executed.text());
    int start = source.charAt(byteOffset);
    int end = source.charAt(byteOffset + byteLength);
    int from = executed.toOriginal(start);
    return parsed.position(from, Math.max(0, executed.toOriginal(end) - from));
  }

  private boolean hidesValues() {
    return plan.resolution().relations().values().stream()
        .anyMatch(
            relation ->
                relation.policy().getRowFiltersCount() > 0
                    || relation.policy().getColumnMasksCount() > 0);
  }

  @Override
  public synchronized void cancel() {
    if (!closed) {
      files.cancel();
      Interrupts.interrupt(connection);
    }
  }

  @Override
  public void close() {
    synchronized (this) {
      if (closed) {
        return;
      }
      // Prevents further interrupts, which would make the cleanup below fail.
      closed = true;
      running = false;
    }
    closeRoundingWatch();
    files.cancel();
    try {
      try {
        if (direct != null) {
          direct.close();
        }
        if (prepared != null) {
          prepared.close();
        }
      } finally {
        releaseClaim();
        if (lackedMemory) {
          engine.budget().makeRoom();
        }
        resetSettings();
        releaseConnection();
      }
    } catch (SQLException e) {
      throw DuckErrors.plain(e);
    } finally {
      memory.close();
      // Release the data files last, because DuckDB may have kept them open until this point.
      hot.forEach(HotTables.Lease::close);
      files.close();
    }
  }

  private void releaseConnection() throws SQLException {
    if (views == null) {
      engine.release(connection, usable);
    } else {
      viewSets.release(views, usable);
    }
  }
}
