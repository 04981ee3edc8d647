package dev.weir.database.activity;

import dev.weir.contracts.bill.MeteredWork;
import dev.weir.contracts.bill.Payer;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorBody;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.query.ClusterQuery;
import dev.weir.contracts.query.FinishedQuery;
import dev.weir.contracts.query.QueryStatus;
import dev.weir.contracts.query.QueryUsage;
import dev.weir.database.MetadataDatabase;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The history of the finished statements of all gateways, with their resource usage totals. Every
 * statement is recorded here, whichever protocol submitted it, so this class also writes statements
 * to the audit log. Reads include the statements that this process has buffered but not yet
 * written. Thread-safe.
 */
public final class QueryHistory implements AutoCloseable {
  /**
   * Number of statements that are retained per tenant. The same number of result cache hits is
   * retained in addition, so that dashboards do not displace other statements. Usage totals are not
   * affected by this limit.
   */
  public static final int ENTRIES_MAX = 50_000;

  private static final long BUFFER_BYTES_MAX = 48L << 20;
  private static final int ENTRY_OVERHEAD_BYTES = 600;
  private static final int COLUMN_BYTES = 120;
  private static final Pattern QUERY_ID = Pattern.compile("[0-9a-zA-Z-]{1,64}");

  private final HistoryRepository repository;
  private final AuditLog audit;
  private final BatchWriter<FinishedQuery> writer;
  private volatile @Nullable WorkLog workLog;

  /**
   * Creates the history.
   *
   * @param database called for each batch; may fail while the database is unavailable
   */
  public QueryHistory(Supplier<MetadataDatabase> database, AuditLog audit) {
    this(new HistoryRepository(database, ENTRIES_MAX), audit, BUFFER_BYTES_MAX);
  }

  QueryHistory(HistoryRepository repository, AuditLog audit, long bufferBytesMax) {
    this.repository = repository;
    this.audit = audit;
    this.writer = new BatchWriter<>("history", bufferBytesMax, new Sink());
  }

  /** Records a statement without waiting for the database. */
  public void record(FinishedQuery query) {
    writer.add(
        new FinishedQuery(
            query.caller().actor(), query.cluster(), query.status(), query.auditObject()));
    QueryStatus status = query.status();
    ErrorBody.Detail error = status.error();
    String outcome = error == null ? AuditLog.OK : error.code();
    if (query.auditObject() != null && status.statementKind() != null) {
      audit.record(
          query.caller(),
          status.statementKind().toLowerCase(Locale.ROOT),
          query.auditObject(),
          outcome);
    } else if (error != null && outcome.equals(ErrorCode.PERMISSION_DENIED.name())) {
      // Audit the error message, not the statement text, which may contain row values.
      audit.recordOnce(query.caller(), "query", error.message(), outcome);
    }
  }

  /** Lists the caller's statements, newest first. An administrator sees those of all users. */
  public List<QueryStatus> list(Caller caller, int limit) {
    writer.flush();
    return repository.list(caller, limit);
  }

  /**
   * Returns a page of the caller's statements that match a filter. An administrator sees those of
   * all users.
   *
   * @param active unfinished statements that the caller may see, which are searched too
   */
  public HistoryPage search(
      Caller caller,
      HistoryFilter filter,
      List<ClusterQuery> active,
      HistoryPage.Order order,
      int offset,
      int limit) {
    writer.flush();
    return repository.search(caller, filter, active, order, offset, limit);
  }

  /** Returns the statement with this ID if the caller ran it or is an administrator. */
  public Optional<QueryStatus> find(String queryId, Caller caller) {
    if (!QUERY_ID.matcher(queryId).matches()) {
      return Optional.empty();
    }
    writer.flush();
    return repository.find(queryId, caller);
  }

  /** Lists the caller's usage, latest day first. An administrator sees the usage of all users. */
  public List<QueryUsage> listUsage(Caller caller) {
    writer.flush();
    return repository.listUsage(caller);
  }

  /**
   * Imports the history files of earlier versions into the database and deletes them. An
   * interrupted import can be repeated.
   *
   * @param folder the directory of the files; does not have to exist
   * @param cluster the ComputeCluster that the statements are attributed to
   */
  public void importFiles(Path folder, String cluster) throws IOException {
    HistoryFiles.importAll(folder, cluster, repository);
  }

  /**
   * Opens the log of a gateway's work, which {@link #flush} then includes. The caller closes it.
   *
   * @param payerOf returns the payer of work
   */
  public WorkLog openWorkLog(Function<MeteredWork, Payer> payerOf) {
    WorkLog opened =
        new WorkLog(repository::database, payerOf, entries -> audit.recordGap("bill", entries));
    workLog = opened;
    return opened;
  }

  /** Writes the entries that this process has buffered. */
  public void flush() {
    writer.flush();
    Optional.ofNullable(workLog).ifPresent(WorkLog::flush);
  }

  BatchWriter<?> writer() {
    return writer;
  }

  @Override
  public void close() {
    writer.close();
  }

  private final class Sink implements BatchWriter.Sink<FinishedQuery> {
    @Override
    public void write(List<FinishedQuery> batch) {
      repository.insert(batch);
    }

    @Override
    public long bytes(FinishedQuery query) {
      QueryStatus status = query.status();
      return ENTRY_OVERHEAD_BYTES
          + status.sql().length()
          + (long) COLUMN_BYTES * status.columns().size();
    }

    @Override
    public void dropped(long entries) {
      audit.recordGap("query history and usage", entries);
    }
  }
}
