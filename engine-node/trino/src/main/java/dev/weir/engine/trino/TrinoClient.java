package dev.weir.engine.trino;

import com.fasterxml.jackson.databind.JsonNode;
import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.filter.FilterFinding;
import dev.weir.contracts.filter.TableRoles;
import dev.weir.contracts.meta.v1.TrinoCluster;
import dev.weir.contracts.query.PinnedTable;
import dev.weir.contracts.query.ResultColumn;
import dev.weir.contracts.query.StatementDescription;
import dev.weir.contracts.query.StatementEffect;
import dev.weir.engine.analyzer.parse.Dialect;
import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.resolve.Resolution;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedTable;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.trino.access.TrinoAccess;
import dev.weir.sql.EditedText;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends queries to the Trino coordinators of a warehouse. Thread-safe. */
public final class TrinoClient implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(TrinoClient.class);

  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

  /** Trino's own time limit is a backstop for a gateway that dies, so it expires later. */
  private static final Duration DEADLINE_MARGIN = Duration.ofSeconds(5);

  private static final long STATEMENT_CHARS_MAX = 4_000_000;
  private static final String RUN_TIME = "query_max_run_time";
  private static final String PREPARED = "weir_statement";
  private static final String WORKERS_SQL =
      "SELECT count(*) FROM system.runtime.nodes WHERE state = 'active' AND NOT coordinator";

  private final TrinoAccess access;
  private final HttpClient http;
  private final TrinoParser parser = new TrinoParser();
  private final Cache<String, TrinoStatement> statements =
      Caffeine.newBuilder()
          .maximumWeight(STATEMENT_CHARS_MAX)
          .<String, TrinoStatement>weigher((sql, statement) -> sql.length())
          .build();

  /**
   * Creates the client.
   *
   * @param tls trusts the coordinators' certificates; null for the JVM's trust store
   */
  public TrinoClient(TrinoAccess access, @Nullable SSLContext tls) {
    this.access = access;
    HttpClient.Builder builder =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .proxy(HttpClient.Builder.NO_PROXY)
            .connectTimeout(CONNECT_TIMEOUT);
    this.http = (tls == null ? builder : builder.sslContext(tls)).build();
  }

  /**
   * Parses and checks a query. The result has table references but no syntax tree.
   *
   * @throws WeirException SYNTAX_ERROR, STATEMENT_NOT_SUPPORTED or FUNCTION_NOT_ALLOWED
   */
  public ParsedStatement parse(String sql) {
    return statement(sql).parsed();
  }

  private TrinoStatement statement(String sql) {
    return statements.get(sql, parser::parse);
  }

  /**
   * Checks, without calling Trino, that it can read the query's relations with the caller's
   * policies and the request's filters.
   *
   * @return the number of parameters
   */
  public int check(QueryContext context, ParsedStatement query, Resolution resolution) {
    TrinoStatement statement = statement(query.sql());
    var unusedSql = new TrinoSql(statement, context, resolution);
    var unusedIdentity = access.open(context, resolution, Set.of());
    return statement.parameterCount();
  }

  /** Returns how the request's filters apply to the query's joins. */
  public List<FilterFinding> filterFindings(
      QueryContext context, ParsedStatement query, Resolution resolution) {
    return new TrinoRoles(statement(query.sql()), context, resolution).findings();
  }

  /** Describes how a filter would apply to each table that the query reads. */
  public List<TableRoles> tableRoles(
      QueryContext context, ParsedStatement query, Resolution resolution) {
    return new TrinoRoles(statement(query.sql()), context, resolution).describe();
  }

  /** Returns the query with the request's parameter values, ready to be sent. */
  public TrinoQuery open(
      TrinoCluster cluster, QueryContext context, ParsedStatement query, Resolution resolution) {
    TrinoSql sql = new TrinoSql(statement(query.sql()), context, resolution);
    return query(
        cluster,
        headers(context, resolution),
        new TrinoErrors(
            query.sql(),
            sql.bound(context.request().parameters(), true),
            isRestricted(resolution)));
  }

  /**
   * Describes a query by letting Trino analyze it. The request's parameter values, if it has them,
   * determine the column types.
   */
  public StatementDescription describe(
      TrinoCluster cluster, QueryContext context, ParsedStatement query, Resolution resolution)
      throws TrinoLostException, InterruptedException {
    TrinoStatement statement = statement(query.sql());
    TrinoSql sql = new TrinoSql(statement, context, resolution);
    Map<String, String> headers = headers(context, resolution);
    List<String> types = parameterTypes(cluster, headers, statement, sql.unbound());
    List<ResultColumn> columns = List.of();
    if (query.mode() == Dialect.Mode.RUN) {
      List<@Nullable Object> values = context.request().parameters();
      EditedText empty =
          values.size() == types.size() ? sql.bound(values, false) : sql.withNulls(types);
      try (TrinoQuery running =
          query(cluster, headers, new TrinoErrors(query.sql(), empty, isRestricted(resolution)))) {
        columns = running.readAll(row -> {}).columns();
      }
    }
    return new StatementDescription(
        "SELECT",
        columns,
        types.stream().map(TrinoType::ofParameter).toList(),
        resolution.pinned().stream().map(PinnedTable::name).toList(),
        null,
        StatementEffect.READ_ONLY);
  }

  /** Returns the Trino type of each parameter. */
  private List<String> parameterTypes(
      TrinoCluster cluster, Map<String, String> headers, TrinoStatement statement, EditedText text)
      throws TrinoLostException, InterruptedException {
    List<String> types =
        new ArrayList<>(Collections.nCopies(statement.parameterCount(), TrinoType.UNKNOWN));
    if (types.isEmpty()) {
      return types;
    }
    Map<String, String> prepared = new HashMap<>(headers);
    prepared.put("X-Trino-Prepared-Statement", PREPARED + "=" + encode(text.text()));
    try (TrinoQuery running =
        query(cluster, prepared, TrinoErrors.of("DESCRIBE INPUT " + PREPARED))) {
      var unused =
          running.readAll(
              row -> {
                int index = statement.parameters().get(row.path(0).asInt()).index();
                if (types.get(index).equals(TrinoType.UNKNOWN)) {
                  types.set(index, row.path(1).asText());
                }
              });
    } catch (WeirException e) {
      // The types stay unknown. Describing the columns reports the error at its position.
      LOG.debug("failed to infer parameter types", e);
    }
    return types;
  }

  /** Returns whether a row filter or a column mask applies to any table. */
  public static boolean isRestricted(Resolution resolution) {
    return resolution.tables().stream()
        .map(ResolvedTable::policy)
        .anyMatch(policy -> policy.getRowFiltersCount() + policy.getColumnMasksCount() > 0);
  }

  /** Returns the number of workers that accept new tasks. */
  public int countWorkers(TrinoCluster cluster) throws TrinoLostException, InterruptedException {
    List<JsonNode> rows = new ArrayList<>();
    try (TrinoQuery running =
        new TrinoQuery(
            http,
            coordinator(cluster),
            access.monitor().headers(),
            TrinoErrors.of(WORKERS_SQL),
            id -> {})) {
      var unused = running.readAll(rows::add);
    }
    return rows.getFirst().path(0).asInt();
  }

  private TrinoQuery query(TrinoCluster cluster, Map<String, String> headers, TrinoErrors text) {
    URI coordinator = coordinator(cluster);
    return new TrinoQuery(
        http, coordinator, headers, text, id -> access.requireEnforcement(http, coordinator, id));
  }

  private static URI coordinator(TrinoCluster cluster) {
    if (cluster.getUrl().isEmpty()) {
      throw new WeirException(
          ErrorCode.UNAVAILABLE,
          "the Trino cluster has no coordinator",
          "In standalone mode, attach the ComputeCluster to a running Trino with spec.trino.url.");
    }
    return URI.create(cluster.getUrl());
  }

  private Map<String, String> headers(QueryContext context, Resolution resolution) {
    Duration left = Duration.between(Instant.now(), context.deadline()).plus(DEADLINE_MARGIN);
    Map<String, String> session = new HashMap<>(WidenedColumns.sessionProperties(resolution));
    // Trino 476 loses the NULL group if it chooses to split into subqueries (trino#29095).
    session.put("distinct_aggregations_strategy", "MARK_DISTINCT");
    session.put(RUN_TIME, Math.max(1, left.toSeconds()) + "s");
    Map<String, String> headers =
        new HashMap<>(access.open(context, resolution, Set.copyOf(session.keySet())).headers());
    headers.put(
        "X-Trino-Session",
        session.entrySet().stream()
            .map(property -> property.getKey() + "=" + property.getValue())
            .collect(Collectors.joining(",")));
    headers.put("X-Trino-Source", "weir");
    headers.put("X-Trino-Trace-Token", context.queryId());
    headers.put("X-Trino-Language", "en-US");
    headers.put("X-Trino-Time-Zone", zone(context.request().timeZone()));
    // Without this capability, Trino rounds times to milliseconds.
    headers.put("X-Trino-Client-Capabilities", "PARAMETRIC_DATETIME");
    return headers;
  }

  private static String zone(ZoneId zone) {
    return zone.equals(ZoneOffset.UTC) ? "UTC" : zone.getId();
  }

  private static String encode(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8);
  }

  @Override
  public void close() {
    // Lets the cancellations of aborted queries reach Trino.
    http.shutdown();
  }
}
