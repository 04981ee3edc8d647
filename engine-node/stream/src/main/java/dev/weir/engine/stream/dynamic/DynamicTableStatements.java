package dev.weir.engine.stream.dynamic;

import com.fasterxml.jackson.databind.node.TextNode;
import dev.weir.contracts.dynamic.DynamicTableDefinition;
import dev.weir.contracts.dynamic.DynamicTableDefinition.Author;
import dev.weir.contracts.dynamic.DynamicTableDefinition.Schedule;
import dev.weir.contracts.dynamic.DynamicTableInfo;
import dev.weir.contracts.dynamic.DynamicTableStatus;
import dev.weir.contracts.dynamic.DynamicTableStatus.Cause;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WarningCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.Scopes;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.meta.v1.RelationKind;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.engine.analyzer.command.CommandRunner.Progress;
import dev.weir.engine.analyzer.command.DynamicTableCommand;
import dev.weir.engine.analyzer.refresh.RefreshTask;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.session.SessionOpener;
import dev.weir.engine.stream.meta.MetaRecords;
import dev.weir.engine.write.refresh.TableRefresher;
import dev.weir.engine.write.table.IntervalText;
import dev.weir.engine.write.table.TableAccess;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.catalog.TableIdentifier;

/** Runs CREATE and ALTER DYNAMIC TABLE. Thread-safe. */
final class DynamicTableStatements {
  /** Maximum number of definitions, including those of tables that can be undropped. */
  static final int TABLES_MAX = 1_000;

  /** Maximum size of a query as a JSON string, which must fit in a record of meta. */
  static final int QUERY_BYTES_MAX = 60_000;

  private static final Duration LAG_MIN = Duration.ofSeconds(1);
  private static final Duration LAG_MAX = Duration.ofDays(365);

  /** How long after its deadline a CREATE may still commit. */
  private static final Duration COMMIT_MARGIN = Duration.ofMinutes(10);

  private final DynamicTableStore store;
  private final CatalogReader catalog;
  private final TableAccess access;
  private final SessionOpener sessions;
  private final RefreshGraph graph;
  private final RefreshPass passes;
  private final RefreshRunner runner;

  DynamicTableStatements(
      DynamicTableStore store,
      CatalogReader catalog,
      TableAccess access,
      SessionOpener sessions,
      RefreshGraph graph,
      RefreshPass passes,
      RefreshRunner runner) {
    this.store = store;
    this.catalog = catalog;
    this.access = access;
    this.sessions = sessions;
    this.graph = graph;
    this.passes = passes;
    this.runner = runner;
  }

  /** Creates the table with its first rows, and returns the statement's status message. */
  String create(DynamicTableCommand.Create create, QueryContext session, Progress progress)
      throws InterruptedException {
    QueryContext context = withoutSession(session);
    TableIdentifier written = TableAccess.qualified(create.table(), context);
    Optional<Relation> existing = access.find(written, context);
    TableIdentifier name = existing.map(TableAccess::identifier).orElse(written);
    if (existing.isPresent() && create.ifNotExists()) {
      return "table " + name + " already exists";
    }
    if (existing.isPresent()) {
      requireReplaceable(create, name, context);
    }
    DynamicTableDefinition definition = define(create, name, context);
    access.requireCreate(name.namespace(), context);
    TableRefresher.validate(create.query(), sessions, context);
    graph
        .resolve(definition, context)
        .query()
        .volatility()
        .ifPresent(
            reason ->
                progress.warn(
                    WarningCode.SIDE_EFFECT.of(
                        "The table is recomputed twice per target lag, even if no source has changed, because "
                            + reason
                            + ".")));
    catalog
        .findScheduleWarning(context.caller())
        .map(WarningCode.BROKEN_DEPENDENT::of)
        .ifPresent(progress::warn);
    // The definition is stored first, so that a committed table always has one.
    store.create(definition);
    RefreshTask.Creation creation =
        new RefreshTask.Creation(create.clauses(), existing.isPresent());
    try {
      var unused =
          passes.run(new RefreshPass.Request(definition, creation, false, context, progress));
    } catch (UpstreamException upstream) {
      store.delete(definition.id(), MetaRecords.ANY);
      throw upstream.toWeirException();
    } catch (WeirException failure) {
      if (failure.code() != ErrorCode.COMMIT_STATE_UNKNOWN && findCreated(definition).isEmpty()) {
        store.delete(definition.id(), MetaRecords.ANY);
      }
      throw failure;
    }
    findCreated(definition).ifPresent(table -> store.bind(definition.id(), name, table.uuid()));
    try {
      runner.requireWritable(name, context);
    } catch (WeirException denied) {
      progress.warn(
          WarningCode.BROKEN_DEPENDENT.of(
              "Refreshes fail until you have INSERT and DELETE on all rows of " + name + "."));
    }
    return "dynamic table " + name + (existing.isPresent() ? " replaced" : " created");
  }

  private Optional<TableMetadata> findCreated(DynamicTableDefinition definition) {
    return catalog
        .find(RefreshTask.tableOf(definition))
        .filter(
            table ->
                definition.id().equals(table.properties().get(DynamicTableDefinition.ID_PROPERTY)));
  }

  private void requireReplaceable(
      DynamicTableCommand.Create create, TableIdentifier name, QueryContext context) {
    if (!create.orReplace()) {
      throw new WeirException(
          ErrorCode.ALREADY_EXISTS,
          "the table or view " + name + " already exists",
          "Choose another name, or use CREATE OR REPLACE DYNAMIC TABLE.");
    }
    access.require(name, RelationKind.TABLE, Privilege.DROP, context);
  }

  private DynamicTableDefinition define(
      DynamicTableCommand.Create create, TableIdentifier name, QueryContext context) {
    List<String> namespace = List.of(name.namespace().levels());
    if (Scopes.isTemporary(namespace)
        || namespace.stream().anyMatch(level -> level.contains("."))) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          "a dynamic table cannot be temporary, or in a namespace with a dot in its name",
          "Choose another namespace.");
    }
    requireNoRowRetention(create.clauses().options());
    String sql = create.query().text();
    if (TextNode.valueOf(sql).toString().getBytes(StandardCharsets.UTF_8).length
        > QUERY_BYTES_MAX) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "the query exceeds the limit of " + QUERY_BYTES_MAX + " bytes for a dynamic table",
          "Move parts of the query into views.");
    }
    Schedule schedule = new Schedule(parseLag(create.targetLag()), create.cluster(), false);
    if (store.list().size() >= TABLES_MAX) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "the warehouse has reached its limit of " + TABLES_MAX + " dynamic tables",
          "Drop unused dynamic tables with PURGE, or purge those that are already dropped.");
    }
    long createdBy = context.deadline().plus(COMMIT_MARGIN).toEpochMilli();
    return new DynamicTableDefinition(
        UUID.randomUUID().toString(),
        new DynamicTableDefinition.Target(namespace, name.name(), null, createdBy),
        new DynamicTableDefinition.Query(
            sql, context.defaultNamespace(), context.request().timeZone().getId()),
        schedule,
        Author.of(context.caller()));
  }

  static void requireNoRowRetention(Map<String, String> options) {
    if (options.keySet().stream().anyMatch(option -> option.startsWith("row_retention_"))) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          "a dynamic table cannot have a row retention: its rows come only from its query",
          "Filter the rows in the query, or set the retention on the source.");
    }
  }

  private static long parseLag(String text) {
    return IntervalText.parse(text)
        .filter(
            lag -> lag.compareTo(LAG_MIN) >= 0 && lag.compareTo(LAG_MAX) <= 0 && lag.getNano() == 0)
        .orElseThrow(
            () ->
                new WeirException(
                    ErrorCode.BAD_REQUEST,
                    "TARGET_LAG cannot be '" + text + "'",
                    "Specify from '1 second' to '365 days', in seconds, minutes, hours or days."))
        .toMillis();
  }

  /**
   * Changes the schedule, and returns the statement's status message. The author remains. A user
   * who resumes a renamed table chooses who reads its rows, and therefore limits the author.
   */
  String alter(DynamicTableCommand.Alter alter, QueryContext session) {
    QueryContext context = withoutSession(session);
    Relation relation = access.require(alter.table(), RelationKind.TABLE, Privilege.ALTER, context);
    TableIdentifier name = TableAccess.identifier(relation);
    TableMetadata table = catalog.metadataOf(relation);
    Optional<DynamicTableDefinition> renamed = findRenamed(name, table);
    DynamicTableDefinition definition = renamed.orElseGet(() -> require(name, table));
    Long lag = alter.targetLag() == null ? null : parseLag(alter.targetLag());
    if (alter.suspended() == null || renamed.isPresent()) {
      Author editor = Author.of(context.caller());
      runner.requireWritable(name, context);
      var unused = graph.resolve(definition.with(definition.schedule(), editor), context);
    }
    store.update(
        definition.id(),
        stored -> {
          Schedule before = stored.schedule();
          String cluster = alter.cluster() == null ? before.cluster() : alter.cluster();
          Schedule schedule =
              new Schedule(
                  Objects.requireNonNullElse(lag, before.targetLagMillis()),
                  "".equals(cluster) ? null : cluster,
                  Objects.requireNonNullElse(alter.suspended(), before.suspended()));
          return stored
              .boundTo(List.of(name.namespace().levels()), name.name(), table.uuid())
              .with(
                  schedule,
                  renamed.isPresent()
                      ? stored.author().restrictedTo(context.caller())
                      : stored.author());
        });
    // The change may have removed the cause of a failure, so it ends the backoff.
    store.updateStatus(
        definition.id(),
        status -> new DynamicTableStatus(status.lastRefresh(), status.staleSinceMillis(), null));
    return "dynamic table "
        + name
        + " altered"
        + (context.caller().id().equals(definition.author().id())
            ? ""
            : "; it is still refreshed as " + definition.author().name());
  }

  /** Returns the definition of a table that an Iceberg client has renamed. */
  private Optional<DynamicTableDefinition> findRenamed(TableIdentifier name, TableMetadata table) {
    return store
        .findReferenced(table)
        .filter(definition -> table.uuid().equals(definition.target().uuid()))
        .filter(definition -> !RefreshTask.tableOf(definition).equals(name))
        .filter(definition -> store.loadStatus(definition.id()).value().failed(Cause.RENAMED));
  }

  /** Refreshes a table as its author; returns empty if it was up to date. */
  Optional<DynamicTableStatus.Refresh> refresh(
      TableIdentifier written, QueryContext session, Progress progress)
      throws InterruptedException {
    QueryContext context = withoutSession(session);
    Relation relation = access.require(written, RelationKind.TABLE, Privilege.ALTER, context);
    DynamicTableDefinition definition =
        require(TableAccess.identifier(relation), catalog.metadataOf(relation));
    boolean author = context.caller().isAdminOr(definition.author().id());
    try {
      // Warnings and row counts describe rows that only the author can read.
      Progress reported = author ? progress : (rows, bytes, percent) -> {};
      return passes.run(new RefreshPass.Request(definition, null, false, context, reported));
    } catch (UpstreamException upstream) {
      runner.recordFailure(definition, Cause.UPSTREAM, upstream.toWeirException());
      throw author ? upstream.toWeirException() : hidden(upstream.toWeirException(), definition);
    } catch (WeirException failure) {
      runner.recordFailure(definition, Cause.REFRESH, failure);
      throw author ? failure : hidden(failure, definition);
    }
  }

  private static WeirException hidden(WeirException failure, DynamicTableDefinition definition) {
    return new WeirException(
        failure.code(),
        DynamicTableInfo.hiddenMessage(definition),
        "Ask them to run SHOW DYNAMIC TABLES.");
  }

  private DynamicTableDefinition require(TableIdentifier name, TableMetadata table) {
    return store.findOf(name, table).orElseThrow(() -> notDynamic(name));
  }

  static WeirException notDynamic(TableIdentifier name) {
    return new WeirException(
        ErrorCode.STATEMENT_NOT_SUPPORTED,
        name + " is not a dynamic table",
        "Run SHOW DYNAMIC TABLES to list the dynamic tables.");
  }

  /** Hides temporary tables, which a refresh cannot read. */
  private static QueryContext withoutSession(QueryContext context) {
    QueryRequest request = context.request();
    QueryRequest permanent =
        QueryRequest.of(request.caller().withSession(null), request.sql(), request.origin())
            .withReceivesWarnings(request.receivesWarnings())
            .withDefaultNamespace(request.defaultNamespace())
            .withCluster(request.cluster())
            .withoutCache()
            .withTimeZone(request.timeZone());
    return new QueryContext(context.queryId(), permanent, context.submitted(), context.deadline());
  }
}
