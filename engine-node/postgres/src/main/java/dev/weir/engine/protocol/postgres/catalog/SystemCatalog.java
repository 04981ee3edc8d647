package dev.weir.engine.protocol.postgres.catalog;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.query.SqlDialect;
import dev.weir.engine.analyzer.command.Descriptor;
import dev.weir.engine.analyzer.metadata.IcebergMetadataCache;
import dev.weir.engine.execution.duckdb.DuckErrors;
import dev.weir.engine.gateway.EngineGateway;
import dev.weir.engine.protocol.postgres.session.PgDescription;
import dev.weir.engine.protocol.postgres.session.PgRequest;
import dev.weir.engine.protocol.postgres.session.StatementExecutor;
import dev.weir.engine.protocol.postgres.wire.PgException;
import dev.weir.engine.result.BatchSink;
import dev.weir.engine.task.QueryCanceller;
import dev.weir.sql.SqlText;
import java.io.IOException;
import java.sql.SQLException;
import java.util.Optional;
import org.apache.arrow.memory.BufferAllocator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers queries on PostgreSQL's system catalog with the objects that the caller may see.
 *
 * <p>The queries run on the gateway, so browsing tables wakes no compute cluster and works whatever
 * the cluster's engine is. They are queued, limited and recorded like the gateway's commands.
 * Thread-safe.
 */
public final class SystemCatalog implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(SystemCatalog.class);

  /** Short, because a catalog query uses the gateway's CPU. */
  private static final long TIMEOUT_MILLIS = 30_000;

  private static final long CACHED_CHARACTERS_MAX = 4 << 20;

  /** Approximates the memory of a cache entry apart from its SQL. */
  private static final int ENTRY_CHARACTERS = 500;

  private final EngineGateway gateway;
  private final CatalogSource source;
  private final BufferAllocator allocator;
  private final Cache<String, Optional<CatalogQuery>> queries = newCache();
  private final Cache<String, PgDescription> descriptions = newCache();
  private @Nullable CatalogDatabase database;
  private boolean closed;

  /** Creates the catalog, whose database starts with the first catalog query. */
  public SystemCatalog(
      EngineGateway gateway,
      MetaServiceBlockingStub meta,
      IcebergMetadataCache metadata,
      BufferAllocator allocator) {
    this.gateway = gateway;
    this.source = new CatalogSource(meta, metadata);
    this.allocator = allocator;
  }

  /** Returns an executor that answers catalog queries and passes other statements on. */
  public StatementExecutor before(StatementExecutor others) {
    StatementExecutor next = new TableLocks(new SequenceReads(others, source));
    return new StatementExecutor() {
      @Override
      public Descriptor descriptor(PgRequest request) {
        return find(request).isPresent() ? Descriptor.QUERY : next.descriptor(request);
      }

      @Override
      public PgDescription describe(PgRequest request) {
        return find(request)
            .map(query -> descriptions.get(query.sql(), SystemCatalog.this::describe))
            .orElseGet(() -> next.describe(request));
      }

      @Override
      public void execute(PgRequest request, BatchSink sink) throws IOException {
        Optional<CatalogQuery> query = find(request);
        if (query.isPresent()) {
          query.get().warnings().forEach(request.session()::warn);
          submit(query.get(), request, sink);
        } else {
          next.execute(request, sink);
        }
      }
    };
  }

  private Optional<CatalogQuery> find(PgRequest request) {
    return find(request.sql(), request.session().dialect());
  }

  /** Translates a statement; returns empty if it is not a catalog query. */
  Optional<CatalogQuery> find(String statement, SqlDialect dialect) {
    CatalogQuery.Evidence evidence = CatalogQuery.scan(statement, dialect);
    return evidence == CatalogQuery.Evidence.NONE
        ? Optional.empty()
        : queries.get(
            statement,
            sql ->
                CatalogQuery.parse(
                    sql, evidence, this::convertSyntax, database().providedColumns()));
  }

  private PgDescription describe(String sql) {
    try (CatalogDatabase.Lease lease = database().lease(CatalogContents.EMPTY, null)) {
      database().installFunctions(sql);
      return CatalogResults.describe(lease.connection(), sql);
    } catch (SQLException e) {
      throw failure(e);
    }
  }

  private void submit(CatalogQuery query, PgRequest request, BatchSink sink) {
    QueryRequest asked = request.session().request(request.sql(), request.parameters());
    long timeout = asked.timeoutMillis() > 0 ? asked.timeoutMillis() : TIMEOUT_MILLIS;
    QueryRequest recorded =
        QueryRequest.of(asked.caller(), asked.sql(), asked.origin())
            .withParameters(asked.parameters())
            .withDefaultNamespace(asked.defaultNamespace())
            .withCluster(asked.cluster())
            .withTimeoutMillis(Math.min(timeout, TIMEOUT_MILLIS))
            .withoutCache();
    try {
      gateway.streamLocal(
          recorded,
          (canceller, result) -> run(query, request, canceller, result),
          CatalogResults.typed(sink),
          started -> request.onCancel().accept(started::cancel));
    } catch (WeirException e) {
      throw e.getCause() instanceof PgException precise ? precise : e;
    }
  }

  private void run(CatalogQuery query, PgRequest request, QueryCanceller canceller, BatchSink sink)
      throws IOException {
    RelationSelection selection = query.select(request.parameters()).orElse(null);
    SessionView view =
        new SessionView(
            request.session(), source, database().keywords(), selection, query.joinsColumnTypes());
    CatalogContents contents =
        query.readsRelations() ? load(view, canceller) : CatalogContents.EMPTY;
    try (CatalogDatabase.Lease lease = database().lease(contents, view)) {
      try {
        database().installFunctions(query.sql());
        String zone = SqlText.string(request.session().timeZone().getId().replaceAll("^Z$", "UTC"));
        CatalogTables.execute(lease.connection(), "SET SESSION TimeZone = " + zone);
        CatalogResults.run(
            lease.connection(), query.sql(), request.parameters(), canceller, allocator, sink);
      } catch (SQLException e) {
        throw lease.findCause(e).map(SystemCatalog::recordable).orElseGet(() -> failure(e));
      }
    } catch (SQLException e) {
      throw failure(e);
    }
  }

  /** Interruptible, because reading table metadata blocks while the object store is unreachable. */
  private static CatalogContents load(SessionView view, QueryCanceller canceller) {
    try {
      canceller.enterWait();
      return view.contents();
    } finally {
      canceller.leaveWait();
    }
  }

  /** The history records Weir's error codes, whereas the client gets the precise SQLSTATE. */
  private static RuntimeException recordable(RuntimeException failure) {
    return failure instanceof PgException precise
        ? new WeirException(ErrorCode.VALUE_ERROR, precise.getMessage(), precise.hint(), precise)
        : failure;
  }

  private static WeirException failure(SQLException e) {
    WeirException error = DuckErrors.plain(e);
    if (error.code() == ErrorCode.OUT_OF_MEMORY) {
      return new WeirException(
          error.code(), "the catalog query ran out of memory", "Join fewer catalog rows.", e);
    }
    return new WeirException(
        error.code(), SystemFunctions.withoutPrefix(error.getMessage()), error.hint(), e);
  }

  private String convertSyntax(String query, String input) {
    try {
      return database().convertSyntax(query, input);
    } catch (SQLException e) {
      throw failure(e);
    }
  }

  private synchronized CatalogDatabase database() {
    if (closed) {
      throw new WeirException(
          ErrorCode.UNAVAILABLE, "the node is shutting down", "Connect again in a few seconds.");
    }
    if (database == null) {
      try {
        database = new CatalogDatabase();
      } catch (SQLException e) {
        throw new IllegalStateException("the database of the system catalog failed to start", e);
      }
    }
    return database;
  }

  private static <V> Cache<String, V> newCache() {
    return Caffeine.newBuilder()
        .maximumWeight(CACHED_CHARACTERS_MAX)
        .<String, V>weigher((sql, value) -> ENTRY_CHARACTERS + sql.length())
        .build();
  }

  @Override
  public synchronized void close() {
    closed = true;
    try {
      if (database != null) {
        database.close();
      }
    } catch (SQLException e) {
      LOG.warn("failed to close the database of the system catalog", e);
    }
  }
}
